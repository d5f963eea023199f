using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Federated.Stopping;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Torch.Tests.OwnCode;

/// <summary>A job with an own loss, as a program without the loss reads it.</summary>
public sealed class OwnLossReadingTests
{
    [Theory]
    [InlineData("focal")]
    [InlineData("weighted-cross-entropy")]
    [InlineData("mean-squared-log")]
    public void Trainers_and_the_top_need_the_loss(string loss)
    {
        var job = JobTexts.Sound(JobTexts.ThreeTiers, JobTexts.Set("training.loss", loss));

        var needs = job.Graph.Roles.Select(role => new RoleNeeds(job, role)).ToList();

        Assert.Equal([$"loss/{loss}", null, $"loss/{loss}"], needs.Select(static role => role.Kinds.SingleOrDefault()?.Id));
        Assert.Equal(LossKind.CrossEntropy, job.Training.Loss);
    }

    [Fact]
    public void A_role_can_set_or_remove_an_own_loss()
    {
        var own = TrainingReader.Above(new(), new Dictionary<string, string>(StringComparer.Ordinal) { ["loss"] = "focal" });
        var builtIn = TrainingReader.Above(own, new Dictionary<string, string>(StringComparer.Ordinal) { ["loss"] = "huber" });
        var kept = TrainingReader.Above(own, new Dictionary<string, string>(StringComparer.Ordinal) { ["epochs"] = "2" });

        Assert.Equal(("focal", null, "focal"), (own.OwnLoss, builtIn.OwnLoss, kept.OwnLoss));
        Assert.Equal(LossKind.Huber, builtIn.Loss);
    }

    [Theory]
    [InlineData("training.loss=crossentropy", "did you mean 'cross-entropy'?")]
    [InlineData("training.loss=mean_square", "did you mean 'mean-squared'?")]
    [InlineData("training.huberDelta=2", "huberDelta belongs to loss: huber")]
    [InlineData("training.runtime=onnx", "needs the torch runtime, not 'onnx'")]
    [InlineData("training.runtime=other", "needs the torch runtime, not 'other'")]
    [InlineData("model.kind=onnx model.path=net.onnx", "cannot train an ONNX file")]
    [InlineData("model.kind=trees", "remove loss")]
    [InlineData("model.kind=own model.trainer=mine", "loss never reaches the loop")]
    public void What_cannot_use_the_loss_is_refused_with_the_reason(string settings, string words)
    {
        var overrides = $"training.loss=focal {settings}"
            .Split(' ')
            .Select(static pair => JobTexts.Set(pair.Split('=')[0], pair.Split('=')[1]));

        var (job, found) = JobTexts.Read(JobTexts.ThreeTiers, null, [.. overrides]);

        Assert.Null(job);
        Assert.Contains(words, string.Join('\n', found.All), StringComparison.Ordinal);
    }

    [Fact]
    public void Canoe_and_fedgft_refuse_the_loss()
    {
        var job = JobTexts.Sound(JobTexts.ThreeTiers, JobTexts.Set("training.loss", "focal"));
        var sites = job.Graph with { Roles = [.. job.Graph.Roles.Select(static role => role with { Program = Programs.Site })] };

        Assert.Null(OwnLosses.FaultOf(job));
        Assert.Contains("Canoe", OwnLosses.FaultOf(job with { Graph = sites })?.Fault, StringComparison.Ordinal);
        Assert.Contains("fedgft", OwnLosses.FaultOf(job with { Optimizer = new() { Kind = "fedgft" } })?.Fault, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public void The_early_stop_ends_a_flat_loss_of_either_sign(double loss)
    {
        var round = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            Loss = loss,
            EvaluationRows = 100,
        };
        var state = new StopState();

        for (var number = 1; number < 20 && !state.IsOver(2); number++)
        {
            state = state.After(round with { Round = number }, null, 2);
        }

        Assert.Equal(7, state.Judged);
    }
}
