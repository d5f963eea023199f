using System.Text;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.LiteDb.Tests;

/// <summary>What opening a large or untidy state costs and does.</summary>
public sealed class OpeningTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_slow_disk_gives_a_sign_of_life_every_few_seconds_and_single_reads_give_none()
    {
        await WriteRowsAsync(200);
        var time = new TestClock { AutoAdvanceAmount = TimeSpan.FromMilliseconds(200) };
        List<TimeSpan> signs = [TimeSpan.Zero];

        await using var store = LiteDbStateStore.OpenOnAnyDisk(
            FolderLock.Take(_folder.Path),
            new(() => signs.Add(time.Elapsed), time),
            NullLogger.Instance
        );
        var count = signs.Count;
        Assert.InRange(time.Elapsed.TotalSeconds, 60, double.MaxValue);
        Assert.InRange(signs.Zip(signs.Skip(1).Append(time.Elapsed), static (one, next) => (next - one).TotalSeconds).Max(), 5, 10);

        for (var row = 0; row < 200; row += 4)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            await store.ReadAsync("rows", $"{row}", Stop);
        }

        Assert.InRange(signs.Count, count, count + 1);
    }

    [Fact]
    public async Task The_cache_stays_small_however_much_is_read()
    {
        await WriteRowsAsync(800);
        using var file = new DatabaseFile(_folder["state.db"]);

        Assert.Equal(800, RowScan.Of(file.Database, "rows").Count());

        var pages = file.Database.GetCollection("$database").FindAll().Single()["cache"]["extendPages"].AsInt32;
        Assert.InRange(pages, 1, 200);
    }

    [Fact]
    public async Task Updates_that_no_document_names_are_removed_and_other_files_stay()
    {
        WorkerId[] workers = [new("done_0"), new("busy_0")];
        string[] kept;
        await using (var store = Open())
        {
            await PutAsync(store, workers[0], 30_000);
            await PutAsync(store, workers[0], 2_000_000);
            kept = [await PutAsync(store, workers[1], 20_000), await store.BlobsOf(workers[1]).PutAsync(new([1]), Stop)];
            await store.CommitAsync([new("updates", "busy", Encoding.UTF8.GetBytes($$"""{"blob":"{{kept[0]}}"}"""))], Stop);
        }

        await using var again = Open();

        Assert.Empty(Directory.GetFiles(_folder["blobs/done_0"]));
        Assert.Equal(kept.Order(), (await again.BlobsOf(workers[1]).ListAsync(Stop)).Order());
    }

    private static async Task<string> PutAsync(LiteDbStateStore store, WorkerId worker, int bytes) =>
        await IChecksumBlobStore.PutAsync(store.BlobsOf(worker), new(new byte[bytes]), Stop);

    private LiteDbStateStore Open() => LiteDbStateStore.Open(_folder.Path, NullLogger.Instance);

    // Each row fills a page.
    private async Task WriteRowsAsync(int count)
    {
        await using var store = Open();
        var json = Encoding.UTF8.GetBytes(new string('1', 7000));
        await store.CommitAsync([.. Enumerable.Range(0, count).Select(row => new StateChange("rows", $"{row}", json))], Stop);
    }
}
