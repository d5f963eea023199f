using FlameEdge.Cli.Operating;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Cli.Tests.Fleet;

public sealed class TelemetryFindingTests
{
    [Fact]
    public void Doctor_names_the_fault_of_a_dataset_that_has_rows()
    {
        var figures = new TelemetryFigures
        {
            Messages = 40,
            Rows = new Dictionary<string, int>(StringComparer.Ordinal) { ["ok"] = 4 },
            Dropped = new Dictionary<string, long>(StringComparer.Ordinal),
            Fault = "rows are not stored: the disk is full",
        };
        var birth = new AgentBirth
        {
            Agent = "line-1",
            Incarnation = 1,
            Version = "test",
            Hardware = new()
            {
                Architecture = "x64",
                Cores = 1,
                MemoryBytes = 1,
                FreeStorageBytes = 0,
            },
            Limits = new(),
            Telemetry = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal) { ["oven"] = figures },
        };

        var finding = Assert.Single(TelemetryFindings.Of([birth]));

        Assert.Equal((false, "4 rows (ok 4) of 40 messages; rows are not stored: the disk is full"), (finding.IsWell, finding.Text));
    }
}
