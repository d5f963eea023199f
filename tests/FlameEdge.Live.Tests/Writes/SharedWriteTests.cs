using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Writes;

/// <summary>Sound devices share their writes, whenever their messages come.</summary>
[Trait("group", "all")]
public sealed class SharedWriteTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Windows_at_the_start_of_a_minute_share_one_write()
    {
        await using var state = new CountingStore(new MemoryStateStore());
        var pumps = new PlayedPumps(20, state);
        await pumps.PlayAsync(s_minute);
        state.Commits.Clear();

        await pumps.PlayAsync(5 * s_minute);

        Assert.Equal(5, state.Commits.Count(static collection => collection == "live_history"));
    }

    [Theory]
    [InlineData(2, "10s")]
    [InlineData(5, "10s")]
    [InlineData(20, "40s")]
    [InlineData(60, "2m")]
    public async Task Regular_senders_need_few_writes_for_their_silence(int seconds, string silentAfter)
    {
        const int Devices = 60;
        await using var state = new CountingStore(new MemoryStateStore());
        var agent = new PlayedAgent(PlayedRoom.Dataset, new() { Dataset = "rooms", SilentAfter = silentAfter }, state: state);
        for (var second = 0; second < 900; second++)
        {
            for (var device = second % seconds; device < Devices; device += seconds)
            {
                agent.Measure(4, device: $"r{device}");
                await agent.TurnFreshAsync();
            }

            await agent.PlayAsync(s_second, s_second);
            if (second == 300)
            {
                state.Commits.Clear();
            }
        }

        // The regular write, and one for each tenth of the limit until all have sent again.
        Assert.InRange(state.Commits.Count(static collection => collection == "live"), 1, 7);
    }

    [Fact]
    public async Task A_sensor_that_sends_on_each_full_minute_loses_no_row()
    {
        var agent = PlayedRoom.Of("1h");
        var start = agent.Time.GetUtcNow();
        var celsius = 0;

        await agent.PlayAsync(10 * s_minute, s_minute, () => agent.Measure(++celsius));
        await agent.StopAsync();

        var history = new LiveHistory(agent.State, "rooms", agent.Monitor.Terms.Values);
        var rows = await history.ReadAsync("a", start, agent.Time.GetUtcNow(), CancellationToken.None);
        Assert.Equal(Enumerable.Range(1, 10), rows.Select(static row => (int)row.Values[0]));
    }
}
