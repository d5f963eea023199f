using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Doubts and the shares of features on their way from the top aggregator to the job's status.</summary>
public sealed class ReportedWorthTests
{
    private const string Completed = """{"state":"completed","round":5,"rounds":5}""";
    private const string Blind = """
        {"round":5,"outcome":"completed","accuracy":0.9,"evaluationRows":100,
         "matrix":{"classes":[{"name":"ok"},{"name":"worn"}],"counts":[[90,0],[10,0]]}}
        """;

    private readonly ScriptedFleet _fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0", "d-1"));

    public ReportedWorthTests()
    {
        _fleet.Wish("demo", ScriptedFleet.Job());
        _fleet.Review();
        _fleet.Report("a", WorkPhase.Running);
        _fleet.Review();
    }

    [Fact]
    public void The_controller_judges_the_scores_of_an_aggregator_that_reports_no_doubt()
    {
        _fleet.PostOfJob("demo", "a", BulletinKind.Round, Blind);
        _fleet.PostOfJob("demo", "a", BulletinKind.State, Completed);

        var status = End();

        Assert.StartsWith("after round 5; the model never finds 'worn' (10 rows); the", status.Reason, StringComparison.Ordinal);
        Assert.Null(status.Importance);
    }

    [Fact]
    public void The_report_of_the_end_counts_although_the_last_round_arrives_after_it()
    {
        const string State = """{"state":"completed","round":5,"reason":"a doubt","importance":[{"feature":"speed","share":1}]}""";
        _fleet.PostOfJob("demo", "a", BulletinKind.State, State);
        _fleet.PostOfJob("demo", "a", BulletinKind.Round, Blind);

        Assert.Equal("after round 5; a doubt", End().Reason);
        _fleet.Restart();
        Assert.Equal(new FeatureShare("speed", 1), Assert.Single(_fleet.Status().Importance!));
    }

    [Fact]
    public void Of_the_reported_features_the_first_ten_possible_ones_are_kept()
    {
        var sound = string.Join(',', Enumerable.Range(0, 20).Select(static index => $$"""{"feature":"f{{index}}","share":0.05}"""));
        const string Odd = """{"share":0.5},{"feature":"a","share":7},{"feature":"b","share":-1}""";
        _fleet.PostOfJob("demo", "a", BulletinKind.State, $$"""{"state":"completed","round":5,"importance":[{{Odd}},{{sound}}]}""");

        Assert.Equal(Enumerable.Range(0, 10).Select(static index => $"f{index}"), End().Importance!.Select(static one => one.Feature));
    }

    [Fact]
    public void Of_the_reported_delays_the_first_three_possible_ones_are_kept_over_a_restart()
    {
        var sound = string.Join(',', Enumerable.Range(0, 5).Select(static index => $$"""{"worker":"w{{index}}","rounds":2,"seconds":9}"""));
        const string Odd = """{"worker":"a","rounds":0,"seconds":1},{"worker":"b","rounds":1,"seconds":-1}""";
        _fleet.PostOfJob("demo", "a", BulletinKind.State, $$"""{"state":"completed","round":5,"delays":[{{Odd}},{{sound}}]}""");

        End();
        _fleet.Restart();

        Assert.Equal([new("w0", 2, 9), new("w1", 2, 9), new WorkerDelay("w2", 2, 9)], _fleet.Status().Delays);
    }

    private JobStatus End()
    {
        _fleet.Report("a", WorkPhase.Done, round: 5);
        _fleet.Review();
        Assert.Equal(JobPhase.Completed, _fleet.Status().State);
        return _fleet.Status();
    }
}
