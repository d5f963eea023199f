using FlameEdge.Agent.Serving;
using FlameEdge.LiteDb;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent.Tests;

[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public class PatientStateStoreTests
{
    [Fact]
    public async Task What_finds_no_room_is_written_as_soon_as_there_is_some()
    {
        using var disk = SmallDisk.Mount(kilobytes: 512);
        await using var state = LiteDbStateStore.Open(disk["state"], NullLogger.Instance);
        var attempts = 0;
        var clock = new TestClock();
        var store = new RetryingStateStore(state, clock, NullLogger.Instance, () =>
        {
            if (++attempts == 3)
            {
                disk.Grow(4096);
            }
        });
        disk.Fill();
        var large = new byte[40_000];

        var blob = await clock.SkipPausesAsync(TimeSpan.FromSeconds(5), WriteAsync());

        Assert.Equal("{}"u8.ToArray(), await state.ReadAsync("rows", "1", TestContext.Current.CancellationToken));
        Assert.Equal(large, await state.BlobsOf(new WorkerId("w")).ReadAsync(blob, TestContext.Current.CancellationToken));
        Assert.InRange(attempts, 3, 10);

        async Task<string> WriteAsync()
        {
            await store.CommitAsync([new StateChange("rows", "1", "{}"u8.ToArray())], TestContext.Current.CancellationToken);
            return await store.BlobsOf(new WorkerId("w")).PutAsync(new(large), TestContext.Current.CancellationToken);
        }
    }
}
