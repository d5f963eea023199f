using FlameEdge.Cli.Operating;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Cli.Tests.Fleet;

public sealed class MonitorFindingTests
{
    [Fact]
    public void Doctor_names_a_monitor_that_cannot_see_a_device()
    {
        var finding = Assert.Single(MonitorFindings.Of([Birth("line-1", null), Birth("line-2", "oven: no celsius for 11 min")]));

        Assert.Equal((false, "monitor ovens on line-2"), (finding.IsWell, finding.What));
        Assert.StartsWith("oven: no celsius for 11 min; check the sensors", finding.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Beyond_twenty_they_are_counted()
    {
        var births = Enumerable.Range(0, 25).Select(static agent => Birth($"line-{agent}", "oven: is offline"));

        var findings = MonitorFindings.Of(births).ToList();

        Assert.Equal(21, findings.Count);
        Assert.StartsWith("5 more monitors cannot see", findings[^1].Text, StringComparison.Ordinal);
    }

    private static AgentBirth Birth(string agent, string? blind) =>
        new()
        {
            Agent = agent,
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
            Telemetry = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal)
            {
                ["ovens"] = new()
                {
                    Messages = 40,
                    Rows = new Dictionary<string, int>(StringComparer.Ordinal),
                    Dropped = new Dictionary<string, long>(StringComparer.Ordinal),
                    Blind = blind,
                },
            },
        };
}
