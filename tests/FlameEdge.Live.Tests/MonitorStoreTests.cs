using FlameEdge.Live.Devices;
using FlameEdge.Live.Running;
using FlameEdge.State;

namespace FlameEdge.Tests.Live;

/// <summary>What is known of devices outlives the agent; what was forgotten does not.</summary>
public sealed class MonitorStoreTests
{
    [Fact]
    public async Task What_is_damaged_takes_nothing_from_the_rest()
    {
        var state = new MemoryStateStore();
        var memory = new DeviceMemory { Name = "press-1", Dataset = "presses" };
        await new MonitorStore(state).SaveAsync("presses", [("press-1", memory)], CancellationToken.None);
        await state.CommitAsync([new("live", "presses.press-2", "{"u8.ToArray())], CancellationToken.None);

        Assert.Equal(
            [memory, memory with { Name = "press-2", Scope = [] }],
            await new MonitorStore(state).LoadAsync(CancellationToken.None)
        );
    }

    [Fact]
    public async Task A_device_is_kept_until_it_is_forgotten()
    {
        var store = new MonitorStore(new MemoryStateStore());
        var memory = new DeviceMemory
        {
            Name = "Press 1",
            Dataset = "presses",
            SilentSeconds = 7,
        };
        await store.SaveAsync("presses", [("press-1", memory), ("press-2", memory with { Name = "press-2" })], CancellationToken.None);

        await store.SaveAsync("presses", [("press-2", null)], CancellationToken.None);

        Assert.Equal([memory], await store.LoadAsync(CancellationToken.None));
    }
}
