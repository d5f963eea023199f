using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Placing;

namespace FlameEdge.Tests.Control.Jobs;

public sealed class CameraJobTests
{
    [Theory]
    [InlineData("images", "b")]
    [InlineData(null, "a")]
    public void An_older_agent_does_not_aggregate_the_rows_of_cameras(string? format, string aggregating)
    {
        TelemetryFigures figures = new()
        {
            Messages = 1,
            Rows = new Dictionary<string, int> { ["ok"] = 1 },
            Dropped = new Dictionary<string, long>(),
            Format = format,
        };
        var camera = ScriptedFleet.Birth("b", "d-1") with
        {
            Supports = [DatasetNames.Support, PictureJobs.Support],
            Telemetry = new Dictionary<string, TelemetryFigures> { ["d-1"] = figures },
        };
        var fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0")).Up(camera).Review();

        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"parts","onBoard":"d-1"}]"""));
        fleet.Review();

        Assert.Contains("aggregator_0", fleet.WorkersOf(aggregating));
    }
}
