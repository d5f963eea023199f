using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What <c>doctor</c> shows of an agent whose disk is full.</summary>
[Trait("group", "all")]
public sealed class FullDiskTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task An_agent_that_starts_on_a_full_disk_has_an_alert_until_there_is_room()
    {
        using var disk = SmallDisk.Mount(kilobytes: 1024);
        await using (var first = Start(disk))
        {
            await fleet.AskUntilAsync("\"ready\"", "fleet", "show", "cellar");
        }

        disk.Fill();
        await using var second = Start(disk);

        var found = await fleet.AskUntilAsync("BAD  agent cellar", "doctor", "--state", fleet.PathOf("doctor"));
        Assert.Equal(ExitCode.BadState, found.Code);

        disk.Grow(kilobytes: 8192);
        await fleet.AskUntilAsync("\"ready\"", "fleet", "show", "cellar");
    }

    private JoinedAgent Start(SmallDisk disk) => new("cellar", fleet.Url, disk["state"], fleet.PathOf("data"), TextWriter.Null);
}
