using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Models of completed jobs on their way to the devices that use them on live data.</summary>
public class LearnedModelsTests
{
    private static readonly string s_first = new('1', 64);
    private static readonly string s_second = new('2', 64);
    private static readonly string s_third = new('3', 64);
    private readonly ScriptedFleet _fleet = new ScriptedFleet()
        .Up(ScriptedFleet.Birth("a", "d-0", "d-1"))
        .Up(ScriptedFleet.Birth("user") with { Programs = [], Uses = ["demo", "demo@11111111", "other", "no name"] });

    [Fact]
    public void A_job_whose_reports_were_missed_gets_the_score_of_its_checkpoint()
    {
        Complete(new string('c', 64));

        _fleet.Core.Models.Made(_fleet.Last.Models[0], new(s_first, Score: new(0.75, null, null, 300)));
        _fleet.Review();

        Assert.Equal((0.75, 300), (_fleet.Status().Accuracy, _fleet.Status().EvaluationRows));
    }

    [Fact]
    public void A_completed_job_gives_its_model_to_who_uses_it_also_without_a_part_in_it()
    {
        Assert.Empty(_fleet.Review().Last.Models);
        Complete(new string('c', 64));
        var order = Assert.Single(_fleet.Last.Models);
        Assert.Equal(("demo", new string('c', 64)), (order.Job, order.Checkpoint));

        _fleet.Core.Models.Made(order, new(s_first));
        Assert.Empty(_fleet.Review().Last.Models);
        Assert.Equal([("demo", s_first), ("demo@11111111", s_first)], Models());
        Assert.Null(_fleet.TaskOf("a")!.Models);
        Assert.Contains("user", _fleet.Core.ChannelMembers.Wanted(default, new())["demo"]);
        Assert.Contains(s_first, _fleet.Core.Used());
    }

    [Fact]
    public void The_job_run_again_replaces_it_and_an_operator_brings_the_one_before_back()
    {
        Leave(s_first, 'c');
        Leave(s_second, 'd');
        Assert.Equal([("demo", s_second), ("demo@11111111", s_first)], Models());

        _fleet.Restart();
        _fleet.Wish("demo", """{"state":"previous","request":"r1"}""");
        Assert.Equal([("demo", s_first), ("demo@11111111", s_first)], Models());
        Assert.Equal("r1", _fleet.Status().Request);

        // Learned once more, the one that was left stays away; a new one does not.
        Leave(s_second, 'e');
        Assert.Equal(s_first, Models()[0].Hash);
        Leave(s_third, 'f');
        Assert.Equal(s_third, Models()[0].Hash);

        _fleet.Wish("demo", """{"state":"previous"}""");
        _fleet.Wish("demo", """{"state":"previous"}""");
        _fleet.Review();
        Assert.StartsWith(
            "the controller has no earlier model of 'demo'; 'flame-edge job revert demo@",
            _fleet.Status().Refusal,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void What_cannot_be_made_is_not_tried_again_before_the_job_learns_more()
    {
        Complete(new string('c', 64));
        _fleet.Core.Models.Made(_fleet.Last.Models[0], new(Predictor: null));
        Assert.Empty(_fleet.Review().Last.Models);
        Assert.Empty(Models());
        Complete(new string('d', 64));
        Assert.Single(_fleet.Last.Models);
    }

    private List<(string Name, string Hash)> Models()
    {
        _fleet.Review();
        return
        [
            .. (_fleet.TaskOf("user")?.Models ?? new Dictionary<string, string>(StringComparer.Ordinal)).Select(static model =>
                (model.Key, model.Value)
            ),
        ];
    }

    private void Leave(string model, char checkpoint)
    {
        Complete(new string(checkpoint, 64));
        _fleet.Core.Models.Made(_fleet.Last.Models[0], new(model));
    }

    private void Complete(string checkpoint)
    {
        _fleet.Wish("demo", ScriptedFleet.Job());
        _fleet.Review();
        _fleet.Report("a", WorkPhase.Running);
        _fleet.Review();
        _fleet.Core.Lives["demo"].Keep(new CheckpointNote("aggregator_0", checkpoint, 5, "run"));
        _fleet.Report("a", WorkPhase.Done, round: 5);
        _fleet.PostOfJob("demo", "a", BulletinKind.State, """{"state":"completed","round":5,"rounds":5}""");
        _fleet.Review();
        Assert.Equal(JobPhase.Completed, _fleet.Status().State);
    }
}
