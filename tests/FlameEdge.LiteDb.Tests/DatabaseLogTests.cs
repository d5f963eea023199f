using System.Text;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.LiteDb.Tests;

/// <summary>Commits that are in the log and not yet in the database.</summary>
[Trait("group", "broker")]
public sealed class DatabaseLogTests : IDisposable
{
    private const string Data = "state.db";
    private const string Log = "state-log.db";
    private readonly TemporaryFolder _folder = new();
    private readonly TemporaryFolder _copy = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        _copy.Dispose();
    }

    [Fact]
    public async Task The_files_hold_each_commit_when_it_returns_and_the_log_stays_short()
    {
        await using var store = Open(_folder.Path);
        var logs = new List<long>();
        foreach (var number in Enumerable.Range(1, 30))
        {
            await store.CommitAsync([Row($"{number}", 20_000)], Stop);
            await store.CommitAsync([new("rows", "absent", null), new("absent", "absent", null)], Stop);
            logs.Add(new FileInfo(_folder[Log]).Length);

            await CopyAsync(Data, Log);
            await using var copy = Open(_copy.Path);
            Assert.Equal(number, (await copy.ListAsync("rows", Stop)).Count);
        }

        Assert.InRange(logs.Max(), 1, 256 * 1024);
        Assert.Contains(0, logs);
    }

    [Fact]
    public async Task A_store_that_was_closed_needs_no_log()
    {
        await using (var store = await WithLogAsync())
        {
            Assert.NotEqual(0, new FileInfo(_folder[Log]).Length);
        }

        await CopyAsync(Data);
        await using var copy = Open(_copy.Path);
        Assert.NotNull(await copy.ReadAsync("rows", "last", Stop));
    }

    [Fact]
    public async Task A_log_without_its_database_is_reported_as_damage()
    {
        await using var store = await WithLogAsync();
        await CopyAsync(Log);

        await using var copy = Open(_copy.Path);

        Assert.NotNull(LiteDbStateStore.LossIn(_copy.Path));
        Assert.True(File.Exists(_copy[$"{Log}.broken-1"]));
    }

    [Fact]
    public async Task The_last_write_may_be_in_the_log()
    {
        await using var store = await WithLogAsync();
        await CopyAsync(Data, Log);
        var morning = new DateTime(2024, 5, 1, 8, 0, 0, DateTimeKind.Utc);
        File.SetLastWriteTimeUtc(_copy[Data], morning);
        File.SetLastWriteTimeUtc(_copy[Log], morning.AddHours(3));

        Assert.Equal(new DateTimeOffset(morning.AddHours(3)), LiteDbStateStore.LastWriteIn(_copy.Path));
    }

    [Fact]
    public async Task A_row_can_be_replaced_on_a_disk_that_has_room_for_a_few_pages_only()
    {
        using var disk = SmallDisk.Mount(kilobytes: 1024);
        await using (var first = Open(disk["state"]))
        {
            await first.CommitAsync([Row("large", 200_000), Row("small", 10)], Stop);
        }

        await File.WriteAllBytesAsync(disk["room"], new byte[3 * DatabaseStream.PageBytes], Stop);
        disk.Fill();
        File.Delete(disk["room"]);

        await using var store = Open(disk["state"]);
        foreach (var letters in Enumerable.Range(11, 20))
        {
            await store.CommitAsync([Row("small", letters)], Stop);
            Assert.Equal(letters, (await store.ReadAsync("rows", "small", Stop))?.Length);
        }
    }

    private static LiteDbStateStore Open(string folder) => LiteDbStateStore.Open(folder, NullLogger.Instance);

    private static StateChange Row(string key, int digits) => new("rows", key, Encoding.UTF8.GetBytes(new string('1', digits)));

    // A large database, so that a small commit is not folded in.
    private async Task<LiteDbStateStore> WithLogAsync()
    {
        var store = Open(_folder.Path);
        await store.CommitAsync([Row("large", 200_000)], Stop);
        await store.CommitAsync([Row("last", 1)], Stop);
        return store;
    }

    private async Task CopyAsync(params string[] names)
    {
        foreach (var name in names)
        {
            await using var from = new FileStream(_folder[name], FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            await using var to = File.Create(_copy[name]);
            await from.CopyToAsync(to, Stop);
        }
    }
}
