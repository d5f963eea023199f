using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Placing;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Jobs that only agents with the support <c>own-networks</c> can run. Agent a is older, and agent b has it.</summary>
public class WholeFileJobTests
{
    private const string File = ""","model":{"kind":"onnx","path":"net.onnx"}""";

    [Theory]
    [InlineData(""","training":{"learningRateDecay":"cosine"}""")]
    [InlineData(""","model":{"kind":"onnx","path":"net.onnx","trainingMode":false}""")]
    public void A_job_with_a_newer_key_waits_for_agents_that_can_read_it(string more)
    {
        var fleet = Fleet();
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"}]""", more: more));
        fleet.Review();

        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.Contains("supports: needs own-networks", fleet.Status().Reason, StringComparison.Ordinal);
        Assert.Empty(fleet.WorkersOf("a"));
    }

    [Fact]
    public void A_request_that_is_repeated_while_its_file_is_on_its_way_starts_no_second_fetch()
    {
        var fleet = Fleet();
        var job = ScriptedFleet.Job(datasets: """[{"name":"d-1"}]""", more: File);
        var request = $$$"""{"state":"running","request":"r","text":{{{job}}},"files":{"net.onnx":"{{{new string('a', 64)}}}"}}""";

        fleet.Wish("demo", request);
        Assert.Single(fleet.Review().Last.Fetches);
        fleet.Wish("demo", request);
        Assert.Empty(fleet.Review().Last.Fetches);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_file_that_needs_it_keeps_all_workers_off_the_older_agent_also_after_a_restart(bool isNeeded)
    {
        var fleet = Fleet();
        var job = ScriptedFleet.Job(datasets: """[{"name":"d-1"}]""", more: File);
        fleet.Wish("demo", $$$"""{"state":"running","text":{{{job}}},"files":{"net.onnx":"{{{new string('a', 64)}}}"}}""");
        fleet.Core.Requests.Fetched(
            fleet.Core.Requests.Awaited.Single() with
            {
                NeedsWholeFile = isNeeded,
            },
            null,
            new(fleet.Clock, ScriptedFleet.Start)
        );
        fleet.Review();
        fleet.Restart();
        fleet.Review();

        Assert.Equal(isNeeded ? [] : ["aggregator_0"], fleet.WorkersOf("a"));
        Assert.Equal(isNeeded, fleet.TaskOf("b")?.Jobs.Single().LearnsWholeFile);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_file_on_the_gateways_is_learned_whole_unless_the_fleet_has_an_older_agent(bool hasOlder)
    {
        var fleet = hasOlder ? Fleet() : new ScriptedFleet().Up(Newer()).Review();
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-1"}]""", more: File));
        fleet.Review();

        Assert.Equal(!hasOlder, fleet.TaskOf("b")?.Jobs.Single().LearnsWholeFile);
    }

    private static FlameEdge.Control.Fleet.AgentBirth Newer() =>
        ScriptedFleet.Birth("b", "d-1") with
        {
            Supports = [DatasetNames.Support, WholeFiles.Support],
        };

    private static ScriptedFleet Fleet() => new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0")).Up(Newer()).Review();
}
