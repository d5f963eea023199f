using FlameEdge.Live.Devices;
using FlameEdge.Models;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Checks;

public sealed class PeerTests
{
    private static readonly TimeSpan s_step = TimeSpan.FromMinutes(30);

    [Theory]
    [Trait("group", "all")]
    [InlineData(true, 4, true)]
    [InlineData(false, 4, false)]
    [InlineData(true, 2, false)]
    public async Task A_room_that_is_warmer_than_its_peers_raises_an_alarm(bool hasPeers, int rooms, bool isFound)
    {
        var dataset = PlayedRoom.Dataset;
        dataset.Fields = ["celsius"];
        var agent = new PlayedAgent(
            dataset,
            new()
            {
                Dataset = "rooms",
                Peers = hasPeers,
                Alarm = new() { Checks = ["relation"] },
            }
        );
        var random = new PortableRandom(5);
        var more = 0;
        await agent.PlayAsync(TimeSpan.FromDays(12), s_step, Send);
        Assert.Empty(agent.Raised);

        more = 4;
        await agent.PlayAsync(TimeSpan.FromDays(1), s_step, Send);

        Assert.Equal(isFound ? ["r1"] : [], agent.Raised.Select(static one => one.Level));
        Assert.All(agent.Raised, static one => Assert.EndsWith("from the peers' celsius", one.Alarm.Text, StringComparison.Ordinal));

        void Send()
        {
            var weather = 15 + (8 * Math.Sin(agent.Time.Elapsed.TotalHours / 5));
            for (var room = 0; room < rooms; room++)
            {
                agent.Monitor.NoteMessage($"r{room}", FieldSigns.All);
                agent.Monitor.Take($"r{room}", [(float)(weather + (0.4 * random.Normal()) + (room == 1 ? more : 0))]);
            }
        }
    }

    [Fact]
    public void The_median_leaves_out_the_device_itself_and_what_is_old_or_missing()
    {
        var peers = new PeerMeans(["x mean", "x std", "y mean"]);
        peers.Exchange("old", [1000, 0, 1000], TimeSpan.Zero, s_step);
        peers.Exchange("a", [1, 0, 7], 2 * s_step, s_step);
        Assert.Equal([float.NaN, float.NaN], peers.Exchange("b", [2, 0, float.NaN], 2 * s_step, s_step).ToArray());
        Assert.Equal([1.5f, float.NaN], peers.Exchange("c", [4, 0, 9], 2 * s_step, s_step).ToArray());
        Assert.Equal([2, 8], peers.Exchange("d", [8, 0, 20], 2 * s_step, s_step).ToArray());

        Assert.Equal([4, 14.5f], peers.Exchange("a", [1, 0, 7], 3 * s_step, s_step).ToArray());
        peers.Forget("d");
        Assert.Equal([1.5f, float.NaN], peers.Exchange("c", [4, 0, 9], 3 * s_step, s_step).ToArray());
    }

    [Fact]
    public void In_a_large_fleet_the_median_is_at_most_a_step_old()
    {
        var peers = new PeerMeans(["x mean"]);
        for (var step = 0; step < 4; step++)
        {
            for (var device = 0; device < 256; device++)
            {
                var median = peers.Exchange($"d{device}", [step], s_step * (step + (device / 256.0)), s_step)[0];
                Assert.True(step == 0 || (median >= step - 1 && median <= step), $"{median} in step {step}");
            }
        }
    }
}
