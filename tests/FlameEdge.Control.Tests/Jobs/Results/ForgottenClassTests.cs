using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Models.Description;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>A version that has learned no row of a class does not replace one that has.</summary>
public sealed class ForgottenClassTests
{
    private static readonly DataDescription s_first = new()
    {
        Label = "state",
        Labels = LabelKind.Names,
        Classes = ["broken", "ok", "worn"],
    };

    [Theory]
    [InlineData("""{"state":"accepted"}""", "12 Current, 11 Accepted", 12)]
    [InlineData("""{"state":"withdrawn","version":"0000000c"}""", "12 Withdrawn, 11 Current", 11)]
    public void The_earlier_version_stays_until_an_operator_decides(string request, string versions, int offered)
    {
        var job = SecondRun();
        Assert.Equal(Name(11), Assert.Single(job.Status.Versions!, static one => one.State == VersionState.Current).Name);

        Make(job, new(["broken"], []));
        job.Fleet.Restart();
        Assert.Equal(("12 Refused, 11 Current", Hash(11)), (job.Versions, job.Offered("user")[0]));
        var problem = Assert.Single(job.Fleet.Core.ModelProblems());
        Assert.Equal(ProblemKinds.ForgottenClass, problem.Kind);
        Assert.Contains("no row of 'broken'", problem.Text, StringComparison.Ordinal);

        job.Send(request);
        Assert.Equal((versions, Hash(offered)), (job.Versions, job.Offered("user")[0]));
        Assert.Equal(offered == 12 ? ["broken"] : null, job.Fleet.TaskOf("user")?.GivenUp?["demo"]);
        Assert.Empty(job.Fleet.Core.ModelProblems());
    }

    [Fact]
    public void A_class_that_people_have_removed_needs_no_decision_and_counts_again_once_it_is_learned()
    {
        var job = SecondRun();

        Make(job, new([], ["broken"]));

        Assert.Equal("12 Current, 11 Accepted", job.Versions);
        Assert.Equal(["broken"], job.Fleet.TaskOf("user")?.GivenUp?["demo"]);

        job.Send(ScriptedFleet.Job(fleet: """{"lease":"10s"}"""));
        job.Complete(3);
        job.Fleet.Core.Models.Made(Assert.Single(job.Fleet.Last.Models), new(Hash(13)) { Lost = LostClasses.Of(s_first, ["ok"], s_first) });
        Assert.Null(job.Fleet.Review().TaskOf("user")?.GivenUp);
    }

    [Fact]
    public void A_class_is_lost_whether_the_new_model_still_lists_it_or_not()
    {
        Assert.Equal(["broken"], Lost(s_first with { Unlearned = ["broken"] })?.Forgotten);
        Assert.Equal(["broken"], Lost(s_first with { Classes = ["OK", "worn"] })?.Forgotten);
        Assert.Equal([], Lost(s_first with { Unlearned = ["broken"], Removed = ["broken"] })?.Forgotten);
        Assert.Null(Lost(s_first with { Label = "shift", Classes = ["day", "night"] }));

        static LostClasses? Lost(DataDescription next) => LostClasses.Of(s_first, s_first.Classes, next);
    }

    [Fact]
    public void A_band_is_lost_unless_the_limits_have_changed()
    {
        var first = s_first with { Labels = LabelKind.Bands, Bands = [35], Classes = ["≤ 35", "> 35"] };

        Assert.Equal(["> 35"], LostClasses.Of(first, first.Classes, first with { Unlearned = ["> 35"] })?.Forgotten);
        Assert.Null(LostClasses.Of(first, first.Classes, first with { Bands = [50], Classes = ["≤ 50", "> 50"] }));
    }

    [Fact]
    public void The_copies_of_rows_outlast_the_runs_and_go_with_the_job()
    {
        var job = new RepeatingJob();
        var series = job.Document.Series;
        job.Complete(1);
        job.Make(11);
        job.Fleet.Pass(Day + 1).Review();
        Assert.Equal(series, job.Document.Series);

        job.Complete(2);
        job.Make(12);
        job.Fleet.Restart();
        Assert.DoesNotContain($"demo.{series}", job.Fleet.Core.Removals.Due()["a"]);

        job.Send("""{"state":"deleted"}""");
        job.Fleet.Pass(600).Review();
        Assert.Contains($"demo.{series}", job.Fleet.Core.Removals.Due()["a"]);
    }

    private static RepeatingJob SecondRun()
    {
        const string Fleet = """{"lease":"10s"}""";
        var job = new RepeatingJob(Fleet, "user");
        job.Complete(1);
        job.Make(11);
        job.Send(ScriptedFleet.Job(fleet: Fleet));
        job.Fleet.Core.Models.CanMake = true;
        job.Complete(2);
        return job;
    }

    private static void Make(RepeatingJob job, LostClasses lost)
    {
        var order = Assert.Single(job.Fleet.Last.Models);
        Assert.Equal(Hash(1), order.Earlier?.Checkpoint);
        job.Fleet.Core.Models.Made(order, new(Hash(12)) { Lost = lost });
        job.Fleet.Review();
    }
}
