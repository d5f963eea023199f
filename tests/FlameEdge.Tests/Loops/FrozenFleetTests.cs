using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;

namespace FlameEdge.Tests.Loops;

/// <summary>A frozen base on a fleet.</summary>
[Trait("group", "broker")]
public class FrozenFleetTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_message_has_the_base_and_the_result_takes_it_from_a_local_file()
    {
        await using var fleet = new LoopFleet(static site => new BasedWeights().Loop(site), largestMessage: BasedWeights.BaseLength);
        var fit = fleet.Fit;

        var last = await fleet.LearnAsync(new BasedWeights());
        await fleet.Client.SaveWeightsAsync("own", fit.PathOf("submitted"), Token);
        File.Move(fit.PathOf("first.safetensors"), fit.PathOf("away"));
        new BasedWeights(frozen: 4).Save(fit.PathOf("first.safetensors"));
        await fleet.Client.SaveWeightsAsync("own", fit.PathOf("without"), Token);
        File.Move(fit.PathOf("away"), fit.PathOf("start.safetensors"));
        await fleet.Client.SaveWeightsAsync("own", fit.PathOf("copied"), Token);

        Assert.Equal(JobPhase.Completed, last.State);
        var learned = BasedWeights.In(fit.PathOf("submitted"));
        Assert.Equal(LineFit.FedAvg(), learned["w"][1], 1e-6);
        Assert.Equal(new BasedWeights().Arrays["base"], learned["base"]);
        Assert.Equal(
            await File.ReadAllBytesAsync(fit.PathOf("submitted"), Token),
            await File.ReadAllBytesAsync(fit.PathOf("copied"), Token)
        );

        var withBase = new BasedWeights();
        withBase.Load(fit.PathOf("without"));
        Assert.Equal(learned["w"], withBase.Arrays["w"]);
        Assert.Throws<ModelMismatchException>(() => BasedWeights.In(fit.PathOf("without")));
    }

    [Theory]
    [InlineData("", JobPhase.Failed)]
    [InlineData(", freeze: [base]", JobPhase.Completed)]
    public async Task Sites_without_the_base_get_it_only_if_the_job_names_it(string model, JobPhase outcome)
    {
        await using var fleet = new LoopFleet(static site => new BasedWeights(frozen: 0).Loop(site));

        var last = await fleet.LearnAsync(new BasedWeights(), model: model);

        Assert.Equal(outcome, last.State);
        Assert.Equal(outcome == JobPhase.Failed, last.Reason?.Contains("under model.freeze to send it once", StringComparison.Ordinal));
    }
}
