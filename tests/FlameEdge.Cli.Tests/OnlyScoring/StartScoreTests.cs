using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Hosting;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.OnlyScoring;

/// <summary>A run scores the learned model that it starts from.</summary>
[Trait("group", "all")]
public sealed class StartScoreTests : WearFiles
{
    [Theory]
    [InlineData(Flat)]
    [InlineData(Ring)]
    public async Task A_run_reports_the_score_of_its_start_also_after_a_resume(string topology)
    {
        await LearnAsync();
        var (begun, output) = await RunAsync("next", Job(topology, "model.onnx", 1), "--simulate");
        var (resumed, _) = await RunAsync("next", Job(topology, "model.onnx", 3), "--simulate", "--resume");

        Assert.Null(JobResult.Read(Files["first/result.json"]).FormerAccuracy);
        Assert.Equal((0.5, 0.5), (begun.FormerAccuracy, resumed.FormerAccuracy));
        Assert.Contains("before this run: accuracy 0.5000", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Flat)]
    [InlineData(Tiers)]
    public async Task An_aggregator_that_moves_in_round_1_gets_the_score_again_and_the_same_model(string topology)
    {
        await LearnAsync();
        var run = new ApartRun(Job(topology, "model.onnx", 1));
        var whole = await run.RunAsync();
        await run.MoveTopAsync(await run.FirstSnapshot!);
        var moved = await run.RunAsync();

        Assert.Equal((160, 0.5, new ScoreCoverage(2, 2)), (whole.Start?.Rows, whole.Start?.Accuracy, whole.Start?.Coverage));
        Assert.Equal((whole.Run, whole.Start, whole.Model.ContentHash()), (moved.Run, moved.Start, moved.Model.ContentHash()));
    }

    [Fact]
    public async Task The_notices_name_the_worker_and_the_score_of_the_start()
    {
        await LearnAsync();
        var job = Job(Flat, "model.onnx", 1);
        var end = await new ApartRun(job).RunAsync();
        var bulletin = new MemoryBulletin();
        await using (var notices = new JobNotices(bulletin, JobFile.Read(job, [], Programs.BuiltIn).Plan!, new("gw")))
        {
            notices.RoundEnded(new("top_1"), end.Rounds[0] with { Start = end.Start });
            notices.JobEnded(new("top_1"), end);
        }

        foreach (var kind in new[] { BulletinKind.Round, BulletinKind.State })
        {
            var topic = BulletinTopic.OfJob(new("wear"), new AgentId("gw"), kind);
            var posted = await bulletin.ReadAsync(topic, TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
            var json = JsonElement.Parse(posted!.Json.Span);
            Assert.Equal(("top_1", 0.5), (json.GetProperty("worker").GetString(), json.GetProperty("formerAccuracy").GetDouble()));
        }
    }

    // Two standard errors of the difference between 0.9 and 0.8 are 0.143 on 50 rows, and 0.045 on 500.
    [Theory]
    [InlineData(0.8, 500, 500, true)]
    [InlineData(0.8, 50, 50, false)]
    [InlineData(0.8, 500, 900, false)]
    [InlineData(0.99, 500, 500, false)]
    public void Only_a_loss_beyond_chance_on_the_same_rows_is_doubted(double after, int rowsBefore, int rows, bool isDoubted)
    {
        var last = RoundResult.Zero("") with { Accuracy = after, EvaluationRows = rows };

        Assert.Equal(isDoubted, WorseEnd.Of(new() { Accuracy = 0.9, Rows = rowsBefore }, last) is not null);
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(1.1, false)]
    [InlineData(0.5, false)]
    public void A_larger_error_is_doubted_beyond_chance(double after, bool isDoubted)
    {
        Assert.Equal(isDoubted, WorseEnd.Of(StartScore.Of(With(1)), With(after)) is not null);

        static RoundResult With(double error) =>
            RoundResult.Zero("") with
            {
                EvaluationRows = 100,
                Numbers = [new("power", "kW", 100, error, 1.25 * error, null)],
            };
    }
}
