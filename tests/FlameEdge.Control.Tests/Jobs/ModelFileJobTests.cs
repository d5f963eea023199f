using System.Text;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Jobs that start from a model file.</summary>
public class ModelFileJobTests
{
    private static readonly string s_job = ScriptedFleet.Job(more: ""","model":{"kind":"onnx","path":"net.onnx"}""");

    [Fact]
    public void A_request_that_is_repeated_while_its_file_is_on_its_way_starts_no_second_fetch()
    {
        var fleet = ScriptedFleet.TwoAgents();
        var request = $$$"""{"state":"running","request":"r","text":{{{s_job}}},"files":{"net.onnx":"{{{new string('a', 64)}}}"}}""";

        fleet.Wish("demo", request);
        Assert.Single(fleet.Review().Last.Fetches);
        fleet.Wish("demo", request);
        Assert.Empty(fleet.Review().Last.Fetches);
    }

    [Fact]
    public void A_new_run_learns_the_whole_file_and_a_stored_one_keeps_its_tensors()
    {
        var fleet = ScriptedFleet.TwoAgents();
        fleet.Wish("demo", s_job);
        Assert.True(fleet.Review().TaskOf("b")?.Jobs.Single().LearnsWholeFile);

        fleet.Restart(change: static stored =>
            Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(stored).Replace("\"learnsWholeFile\":true,", "", StringComparison.Ordinal))
        );

        Assert.False(fleet.TaskOf("b")?.Jobs.Single().LearnsWholeFile);
    }
}
