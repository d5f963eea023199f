using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Hosting;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting;

/// <summary>Retained notices hold 4 KiB: the matrix goes first, then lists, last the ends of texts.</summary>
public sealed class RetainedScoreTests
{
    private static readonly JobStatus s_status = new()
    {
        Job = "j",
        Generation = "g",
        State = JobPhase.Running,
        Controller = "c",
        Epoch = 1,
        Reason = "why",
        Workers = new Dictionary<string, int> { ["running"] = 3 },
    };

    [Theory]
    [InlineData(3, true, true)]
    [InlineData(35, false, true)]
    [InlineData(300, false, false)]
    public async Task A_round_is_posted_with_as_much_of_its_scores_as_fits(int classes, bool hasCounts, bool hasClasses)
    {
        var bulletin = new MemoryBulletin();
        var plan = TestJobs.Flat(3, new RoundSpec(), new TrainingSpec());
        var round = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            Accuracy = 0.5,
            EvaluationRows = 7,
            Matrix = Matrix(classes),
        };

        await using (var notices = new JobNotices(bulletin, plan, new AgentId("a")))
        {
            notices.RoundEnded(new WorkerId("aggregator_0"), round);
        }

        var posted = await bulletin.ReadAsync(
            BulletinTopic.OfJob(plan.Job.Name, new AgentId("a"), BulletinKind.Round),
            TimeSpan.FromSeconds(10),
            TestContext.Current.CancellationToken
        );
        Assert.InRange(posted!.Json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        var notice = JsonSerializer.Deserialize(posted.Json.Span, NoticeJson.Default.RoundNotice)!;
        Assert.Equal((0.5, 7), (notice.Accuracy, notice.EvaluationRows));
        Assert.Equal((hasCounts, hasClasses), (notice.Matrix?.HasCounts == true, notice.Matrix is not null));
    }

    /// <summary>
    /// Eight labels are the most that a job may have; a column's name may have 200 letters, which take six bytes each as JSON.
    /// </summary>
    [Theory]
    [InlineData("temperature at the inlet", true)]
    [InlineData("磨", false)]
    public async Task Errors_in_eight_values_are_posted_if_they_fit(string column, bool fits)
    {
        var bulletin = new MemoryBulletin();
        var plan = TestJobs.Flat(3, new RoundSpec(), new TrainingSpec());
        NumberScore[] numbers =
        [
            .. Enumerable
                .Range(0, 8)
                .Select(label => new NumberScore(
                    $"{(fits ? column : string.Concat(Enumerable.Repeat(column, 199)))}{label}",
                    "µg/m³",
                    123456,
                    1 / 3.0,
                    2 / 3.0,
                    1 / 7.0
                )
                {
                    Mean = new(1 / 3.0, 1 / 3.0),
                    Last = new(1 / 3.0, 1 / 3.0),
                    Matrix = Matrix(34),
                }),
        ];
        var round = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            EvaluationRows = 7,
            Numbers = numbers,
        };

        await using (var notices = new JobNotices(bulletin, plan, new AgentId("a")))
        {
            notices.RoundEnded(new WorkerId("aggregator_0"), round);
        }

        var posted = await bulletin.ReadAsync(
            BulletinTopic.OfJob(plan.Job.Name, new AgentId("a"), BulletinKind.Round),
            TimeSpan.FromSeconds(10),
            TestContext.Current.CancellationToken
        );
        Assert.InRange(posted!.Json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        NumberScore[] bare = [.. numbers.Select(number => number with { Matrix = null })];
        Assert.Equal(fits ? bare : null, JsonSerializer.Deserialize(posted.Json.Span, NoticeJson.Default.RoundNotice)!.Numbers);
        Assert.Equal(fits ? bare : null, Written(s_status with { Numbers = bare, FormerNumbers = bare }).Numbers);
    }

    [Theory]
    [InlineData("speed", true)]
    [InlineData("磨", false)]
    public async Task The_end_is_posted_with_the_ten_largest_features_if_they_fit(string column, bool fits)
    {
        var bulletin = new MemoryBulletin();
        var plan = TestJobs.Flat(3, new RoundSpec(), new TrainingSpec());
        var name = fits ? column : string.Concat(Enumerable.Repeat(column, 199));
        FeatureShare[] shares = [.. Enumerable.Range(0, 3000).Select(index => new FeatureShare($"{name}{index}", 1 / 3000.0))];
        var reason = string.Concat(Enumerable.Repeat(fits ? "a" : "a🔧", 900));
        var end = new JobEnd("run", "completed", reason, [], null!, null) { Importance = shares }; // Notices have no model.

        await using (var notices = new JobNotices(bulletin, plan, new AgentId("a")))
        {
            notices.JobEnded(new WorkerId("aggregator_0"), end);
        }

        var topic = BulletinTopic.OfJob(plan.Job.Name, new AgentId("a"), BulletinKind.State);
        var posted = await bulletin.ReadAsync(topic, TimeSpan.FromSeconds(10), TestContext.Current.CancellationToken);
        Assert.InRange(posted!.Json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        FeatureShare[] largest = [.. shares.Take(10).Select(static one => one with { Share = 0.0003 })];
        Assert.Equal(fits ? largest : null, JsonSerializer.Deserialize(posted.Json.Span, NoticeJson.Default.StateNotice)!.Importance);
        var status = Written(s_status with { Matrix = Matrix(300), Importance = largest });
        Assert.Equal(fits ? largest : null, status.Importance);
        Assert.Equal(3, status.Workers["running"]);
    }

    [Fact]
    public async Task The_end_is_posted_with_the_three_longest_delays()
    {
        var bulletin = new MemoryBulletin();
        var plan = TestJobs.Flat(3, new RoundSpec(), new TrainingSpec());
        WorkerDelay[] delays = [.. Enumerable.Range(0, 10).Select(static index => new WorkerDelay($"trainer_{index}", 2, 20 - index))];
        var end = new JobEnd("run", "completed", null, [], null!, null) { Delays = delays }; // Notices have no model.

        await using (var notices = new JobNotices(bulletin, plan, new AgentId("a")))
        {
            notices.JobEnded(new WorkerId("aggregator_0"), end);
        }

        var topic = BulletinTopic.OfJob(plan.Job.Name, new AgentId("a"), BulletinKind.State);
        var posted = await bulletin.ReadAsync(topic, TimeSpan.FromSeconds(10), TestContext.Current.CancellationToken);
        Assert.Equal(delays[..3], JsonSerializer.Deserialize(posted!.Json.Span, NoticeJson.Default.StateNotice)!.Delays);
    }

    [Fact]
    public void A_status_loses_its_matrix_then_its_lists_then_the_ends_of_its_texts()
    {
        Assert.Equal(s_status.Reason, Written(s_status).Reason);
        Assert.True(Written(s_status with { Matrix = Matrix(3) }).Matrix!.HasCounts);
        Assert.False(Written(s_status with { Matrix = Matrix(35) }).Matrix!.HasCounts);

        var crowded = Written(s_status with { Matrix = Matrix(3), Refusal = new string('r', 3800) });
        Assert.Equal((true, 3, 3800), (crowded.Matrix is null, crowded.Workers["running"], crowded.Refusal!.Length));

        // Letters of other scripts take six bytes each as JSON, and no pair of surrogates is cut in two.
        var full = Written(
            s_status with
            {
                Reason = string.Concat(Enumerable.Repeat("磨損", 400)),
                Refusal = string.Concat(Enumerable.Repeat("a🔧", 700)),
            }
        );
        Assert.Empty(full.Workers);
        Assert.StartsWith("磨損", full.Reason, StringComparison.Ordinal);
        Assert.EndsWith("…", full.Refusal, StringComparison.Ordinal);
        Assert.DoesNotContain('\uFFFD', full.Refusal!);
    }

    private static JobStatus Written(JobStatus status)
    {
        var json = JobStatusText.Write(status);
        Assert.InRange(json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        return FleetJson.Read(json, FleetJson.Default.JobStatus)!;
    }

    private static ConfusionMatrix Matrix(int classes) =>
        classes <= ConfusionMatrix.LargestTable
            ? ConfusionMatrix.Of([.. Enumerable.Range(0, classes * classes).Select(cell => (long)cell)])
            : ConfusionMatrix.Of([.. Enumerable.Range(0, classes).Select(index => new ClassScore($"{index}", 2, 2, 1))]);
}
