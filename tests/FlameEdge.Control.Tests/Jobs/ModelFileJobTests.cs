using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Federated;
using FlameEdge.Models.Description;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Jobs that start from a model file. Agent a is older, and agent b has the support <c>model-files</c>.</summary>
public class ModelFileJobTests
{
    private const string File = ""","model":{"kind":"onnx","path":"model.onnx"}""";

    [Theory]
    [InlineData("{}", File)]
    [InlineData("""{"repeat":"1d"}""", "")]
    public void The_aggregator_goes_to_the_newer_agent_although_the_older_one_is_idle(string settings, string model)
    {
        var fleet = Fleet(hasNewer: true);
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-1"}]""", fleet: settings, more: model));

        Assert.Contains("aggregator_0", fleet.Review().WorkersOf("b"));
    }

    [Theory]
    [InlineData(true, "pooled", false)]
    [InlineData(true, "none", true)]
    [InlineData(false, "pooled", true)]
    public void The_job_completes_and_names_the_older_agent_where_it_matters(bool hasNewer, string standardize, bool isNamed)
    {
        var fleet = Fleet(hasNewer);
        fleet.Wish("demo", ScriptedFleet.Job(datasets: $$"""[{"name":"d-0","standardize":"{{standardize}}"}]""", more: File));
        fleet.Review().Report("a", WorkPhase.Done, round: 5);
        if (hasNewer)
        {
            fleet.Report("b", WorkPhase.Done, round: 5);
        }

        var status = fleet.Review().Pass(6).Status();

        Assert.Equal(JobPhase.Completed, status.State);
        Assert.Equal(isNamed, status.Reason!.Contains("the older agent on a ", StringComparison.Ordinal));
    }

    private static ScriptedFleet Fleet(bool hasNewer)
    {
        var fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0") with { Supports = [DatasetNames.Support, StartModel.Support] });
        var newer = ScriptedFleet.Birth("b", "d-1") with { Supports = [DatasetNames.Support, StartModel.Support, DescribedFile.Support] };
        return (hasNewer ? fleet.Up(newer) : fleet).Review();
    }
}
