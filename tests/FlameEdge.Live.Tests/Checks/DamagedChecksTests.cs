using FlameEdge.Live.Devices;
using FlameEdge.Tests.Live.Alarms;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Checks;

/// <summary>Checks that cannot be read start again, and the log says so.</summary>
public sealed class DamagedChecksTests
{
    [Theory]
    [InlineData(-1, false)]
    [InlineData(6, true)]
    [InlineData(9, true)]
    [InlineData(200, true)]
    public async Task The_log_names_the_device(int keptBytes, bool isLogged)
    {
        var agent = Of(Measuring("'oil'"));
        await agent.SayAsync($"'oil':40");
        var memory = Assert.Single(agent.Monitor.Turns.TakeDue(isEnding: true).Memories).Memory!; // The device is not forgotten.
        var monitor = new DatasetMonitor(agent.Monitor.Terms, agent.Time);

        monitor.Restore([keptBytes < 0 ? memory : memory with { Checks = memory.Checks?[..keptBytes] }]);

        Assert.Equal(isLogged, monitor.Lines.HasMore);
    }
}
