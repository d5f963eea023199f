using FlameEdge.Agent.Serving;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

public sealed class WatchedStateStoreTests
{
    [Fact]
    public async Task A_fault_lasts_until_the_state_is_written_and_nothing_has_failed_for_two_minutes()
    {
        var time = new TestClock();
        await using var disk = new FullDiskStore { RefusesCommits = true };
        await using var state = new WatchedStateStore(disk, time);
        Assert.Null(state.Fault);

        await Assert.ThrowsAsync<StateException>(WriteAsync);
        time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(FullDiskStore.Why, state.Fault);

        await Assert.ThrowsAsync<StateException>(WriteAsync);
        disk.RefusesCommits = false;
        await WriteAsync();
        Assert.Equal(FullDiskStore.Why, state.Fault);

        time.Advance(TimeSpan.FromMinutes(2));
        Assert.Null(state.Fault);

        async Task WriteAsync() =>
            await state.CommitAsync([new StateChange("rows", "1", "{}"u8.ToArray())], TestContext.Current.CancellationToken);
    }
}
