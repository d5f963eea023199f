using FlameEdge.Cli.Learning;
using FlameEdge.Client.Jobs;
using FlameEdge.Federated.Stopping;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>Runs that end with their best model.</summary>
[Trait("group", "all")]
public sealed class EarlyStopTests : IDisposable
{
    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("model.depth=2")]
    [InlineData("model.kind=softmax")]
    public async Task A_run_ends_with_the_model_of_its_lowest_loss_also_after_a_resume(string model)
    {
        var stopped = await RunAsync(model, "{ count: 20, earlyStop: 3 }");
        var best = stopped.Rounds[^1].BestRound;
        var plain = await RunAsync(model, $"{{ count: {best} }}");
        await RunAsync(model, $"{{ count: {best + 2}, earlyStop: 3 }}");
        var resumed = await RunAsync(model, "{ count: 20, earlyStop: 3 }", "--resume");
        var again = await RunAsync(model, "{ count: 20, earlyStop: 3 }", "--resume");

        Assert.Equal(best + 3, stopped.Rounds.Count);
        Assert.Equal((plain.Model, plain.Rounds[^1].Loss), (stopped.Model, stopped.Rounds[^1].Loss));
        Assert.Equal(plain.Importance, stopped.Importance);
        Assert.Contains($"rows chose the model of round {best}", stopped.Reason, StringComparison.Ordinal);
        Assert.Equal(Course(stopped), Course(resumed));
        Assert.Equal(Course(stopped), Course(again));
    }

    [Theory]
    [InlineData(1.1, 100, 3, 1)]
    [InlineData(1.01, 100, 7, 1)]
    [InlineData(1.1, 150, 8, 2)]
    [InlineData(0.5, 50, 10, 4)]
    public void A_flat_loss_gets_more_time_and_other_rows_start_the_search_again(double loss, int rows, int last, int best)
    {
        const int Patience = 2;
        var round = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            Loss = 1,
            EvaluationRows = 100,
        };
        var state = new StopState().After(round, null, Patience);

        for (var number = 2; number < 20 && !state.IsOver(Patience); number++)
        {
            state = state.After(round with { Round = number, Loss = loss, EvaluationRows = rows }, null, Patience);
        }

        Assert.Equal((last, best), (state.Judged, state.Best?.Record.Round));
    }

    [Fact]
    public void The_key_is_sent_as_a_comment_which_released_agents_skip()
    {
        var sent = JobParcel.OfText(SensorJob.Yaml("cnc", isShared: true), "cnc.yaml").Text;

        Assert.Equal(["count", "//+earlyStop"], sent.GetProperty("rounds").EnumerateObject().Select(static key => key.Name));
        Assert.Equal(5, JobTexts.Sound(sent.GetRawText()).Rounds.EarlyStop);
    }

    [Fact]
    public void The_shared_job_of_a_release_does_not_count_as_edited()
    {
        _files.Write("jobs/cnc.yaml", SensorJob.Yaml("cnc", isShared: true).Replace(", earlyStop: 5", "", StringComparison.Ordinal));

        Assert.False(new LearnFile(_files["jobs"], "cnc").IsChanged);
    }

    private static IEnumerable<(string, double?, int?)> Course(JobResult result) =>
        result.Rounds.Select(static round => (round.Model, round.Loss, round.BestRound));

    // The last fifth of the rows contradicts the others, so each further round makes the score worse.
    private async Task<JobResult> RunAsync(string model, string rounds, params string[] more)
    {
        var file = _files.Table("a.csv", "heat,state", static row => $"{(row + (row / 48)) % 2 * 9}.{row % 7},{row % 2}");
        var run = await Outcome.OfAsync([
            "run",
            file,
            "--label",
            "state",
            "--out",
            _files.Out,
            "--set",
            model,
            "--set",
            $"rounds={rounds}",
            .. more,
        ]);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return JobResult.Read(Path.Combine(_files.Out, "result.json"));
    }
}
