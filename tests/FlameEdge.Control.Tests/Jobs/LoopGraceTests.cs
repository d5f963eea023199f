using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A job whose aggregator is done, while a script still saves the result.</summary>
public sealed class LoopGraceTests
{
    [Theory]
    [InlineData(WorkPhase.Done, 0, false)]
    [InlineData(WorkPhase.Running, 3600, true)]
    public void The_controller_waits_a_limited_time_for_an_own_loop(WorkPhase phase, int seconds, bool isLate)
    {
        var fleet = new ScriptedFleet()
            .Up(ScriptedFleet.Birth("a") with { Programs = ["aggregator"] })
            .Up(ScriptedFleet.Birth("b", "d-0", "d-1") with { Programs = ["trainer"], Kinds = ["trainer/mine"] });
        fleet.Wish("demo", ScriptedFleet.Job(more: ""","model":{"kind":"own","trainer":"mine","path":"first.safetensors"}"""));
        fleet.Review();
        fleet.Report("a", WorkPhase.Running);
        fleet.Report("b", WorkPhase.Running);
        fleet.Review();
        fleet.PostOfJob("demo", "a", BulletinKind.State, """{"state":"completed","round":5}""");
        fleet.Report("a", WorkPhase.Done, round: 5);
        Assert.Equal(JobPhase.Running, fleet.Review().Pass(60).Status().State);

        fleet.Report("b", phase);
        fleet.Pass(seconds).Quiet("b");

        Assert.Equal(JobPhase.Completed, fleet.Review().Status().State);
        Assert.Equal(isLate, fleet.Status().Reason?.Contains("a loop may lack the result", StringComparison.Ordinal));
    }
}
