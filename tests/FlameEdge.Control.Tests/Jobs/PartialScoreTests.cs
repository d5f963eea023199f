using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Scores of only some trainers on their way to a job's status and its versions.</summary>
public sealed class PartialScoreTests
{
    private readonly ScriptedFleet _fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0", "d-1"));

    public PartialScoreTests()
    {
        _fleet.Wish("demo", ScriptedFleet.Job());
        _fleet.Review();
        _fleet.Report("a", WorkPhase.Running);
        _fleet.Review();
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, 2)]
    public void A_partial_score_never_replaces_a_whole_one_also_after_a_restart(int round, int? shownRound)
    {
        Score(2, "0.977", 177, scored: 3);
        _fleet.Restart();
        _fleet.Report("a", WorkPhase.Running);

        Score(round, "1", 63, scored: 1);

        Assert.Equal((0.977, 177, new ScoreCoverage(3, 3) { Round = shownRound }), Shown());
        Score(4, "0.98", 177, scored: 3);
        Assert.Equal((0.98, 177, new ScoreCoverage(3, 3)), Shown());
    }

    [Fact]
    public void Without_a_whole_score_the_newest_partial_one_is_shown()
    {
        Score(1, "0.5", 114, scored: 2);
        Score(2, "1", 63, scored: 1);

        Assert.Equal((1, 63, new ScoreCoverage(1, 3)), Shown());
    }

    [Theory]
    [InlineData(true, 0.9, 2, null)]
    [InlineData(false, 0.5, 3, 2)]
    public void A_version_has_the_last_score_of_its_run_or_else_the_newest_whole_one(bool isLast, double accuracy, int scored, int? round)
    {
        Score(2, "0.5", 177, scored: 3);
        Score(5, "0.9", 114, scored: 2, isLast);
        _fleet.Core.Lives["demo"].Keep(new CheckpointNote("aggregator_0", new string('c', 64), 5, "run"));
        _fleet.Report("a", WorkPhase.Done, round: 5);
        _fleet.PostOfJob("demo", "a", BulletinKind.State, """{"state":"completed","round":5,"rounds":5}""");
        _fleet.Review();
        _fleet.Core.Models.Made(_fleet.Last.Models[0], new(new string('1', 64)));
        _fleet.Review();

        var status = _fleet.Status();
        var version = Assert.Single(status.Versions ?? []);
        Assert.Equal((accuracy, new ScoreCoverage(scored, 3) { Round = round }), (version.Accuracy, version.Coverage));
        Assert.Equal((version.Accuracy, version.Coverage), (status.Accuracy, status.Coverage));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Counts_that_cannot_be_are_left_out(int scored)
    {
        Score(1, "0.5", 10, scored);

        Assert.Equal((0.5, 10, null), Shown());
    }

    private (double?, int?, ScoreCoverage?) Shown() => (_fleet.Status().Accuracy, _fleet.Status().EvaluationRows, _fleet.Status().Coverage);

    private void Score(int round, string accuracy, int rows, int scored, bool isLast = false)
    {
        var notice = $$"""
            {"round":{{round}},"outcome":"completed","accuracy":{{accuracy}},"evaluationRows":{{rows}},
             "coverage":{"scored":{{scored}},"trainers":3},"isLastScore":{{(isLast ? "true" : "null")}} }
            """;
        _fleet.PostOfJob("demo", "a", BulletinKind.Round, notice);
        _fleet.Review();
    }
}
