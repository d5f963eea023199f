using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.LiteDb.Tests;

/// <summary>An agent's store opens on a disk that takes no writes, and stores again when the disk does.</summary>
[Trait("group", "broker")]
public sealed class AnyDiskTests
{
    private static readonly StateChange s_row = new("rows", "row", "1"u8.ToArray());
    private static readonly StateChange s_copied = new("rows", "copied", "2"u8.ToArray(), IsManifest: true);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(DiskState.ReadOnly, "whole", "copied row")]
    [InlineData(DiskState.ReadOnly, "damaged", "copied")]
    [InlineData(DiskState.ReadOnly, "missing", "")]
    [InlineData(DiskState.Full, "whole", "copied row")]
    [InlineData(DiskState.Full, "damaged", "copied")]
    [InlineData(DiskState.Full, "missing", "")]
    public async Task It_reads_what_it_can_and_goes_on_when_the_disk_works(string fault, string database, string keys)
    {
        using var disk = SmallDisk.Mount(kilobytes: 512);
        await PrepareAsync(disk["state"], database);
        (fault == DiskState.Full ? (Action)disk.Fill : disk.MakeReadOnly)();

        await using (var store = LiteDbStateStore.OpenOnAnyDisk(FolderLock.TakeOnAnyDisk(disk["state"]), null, NullLogger.Instance))
        {
            for (var attempt = 0; attempt < 2; attempt++)
            {
                Assert.Equal(keys, await KeysAsync(store));
                Assert.Empty(await store.BlobsOf(new("live_0")).ListAsync(Stop));
                var refusal = await Assert.ThrowsAsync<StateException>(async () =>
                    await store.CommitAsync([s_row with { Key = "new" }], Stop)
                );
                Assert.Equal((fault, fault), (DiskState.FaultOf(refusal), DiskState.Of(disk["state"]).Fault));
            }

            Assert.Equal(database == "damaged", store.Loss is not null);
            disk.Grow(kilobytes: 4096);
            await store.CommitAsync([s_row with { Key = "z" }], Stop);
            await store.BlobsOf(new("live_0")).PutAsync(new([1]), Stop);
            Assert.True(FolderLock.IsHeld(disk["state"]));
        }

        await using var again = LiteDbStateStore.Open(disk["state"], NullLogger.Instance);
        Assert.Equal($"{keys} z".Trim(), await KeysAsync(again));
        Assert.Equal(database == "damaged" ? 1 : 0, Directory.GetFiles(disk["state"], "state.db.broken-?").Length);
    }

    [Fact]
    public async Task A_read_only_disk_is_named_and_still_keeps_a_second_process_out()
    {
        using var disk = SmallDisk.Mount(kilobytes: 512);
        await PrepareAsync(disk["state"], "whole");
        disk.MakeReadOnly();

        var refusal = Assert.Throws<StateException>(() => LiteDbStateStore.Open(disk["state"], NullLogger.Instance));
        using var first = FolderLock.TakeOnAnyDisk(disk["state"]);
        var second = Assert.Throws<StateException>(() => FolderLock.TakeOnAnyDisk(disk["state"]));

        Assert.Contains("The disk is read-only", refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("other process", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Stop the other process", second.Message, StringComparison.Ordinal);
    }

    private static async Task<string> KeysAsync(LiteDbStateStore store) =>
        string.Join(' ', (await store.ListAsync("rows", Stop)).Select(static row => row.Key));

    private static async Task PrepareAsync(string folder, string database)
    {
        if (database == "missing")
        {
            return;
        }

        await using (var store = LiteDbStateStore.Open(folder, NullLogger.Instance))
        {
            await store.CommitAsync([s_row, s_copied], Stop);
        }

        if (database == "damaged")
        {
            await File.WriteAllBytesAsync(Path.Combine(folder, "state.db"), new byte[3 * DatabaseStream.PageBytes], Stop);
        }
    }
}
