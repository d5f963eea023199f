using System.Text;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.LiteDb.Tests;

/// <summary>A disk has kept the start of the log's last page, and lost its end.</summary>
public sealed class TornCommitTests : IDisposable
{
    private const int MarkOffset = 18;
    private readonly TemporaryFolder _folder = new();
    private readonly TestLog _log = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    [Theory]
    [InlineData(4096, false)]
    [InlineData(512, false)]
    [InlineData(4096, true)]
    [InlineData(512, true)]
    public async Task Only_the_last_commit_is_lost(int zeros, bool isOfEarlierRelease)
    {
        await using (var store = Open("first"))
        {
            await store.CommitAsync([Row("large", 200_000), Row("note", 10)], Stop);
            await store.CommitAsync([Row("note", 11)], Stop);
            await store.CommitAsync([Row("note", 12)], Stop);
            var log = Read("first/state-log.db");
            log.AsSpan(log.Length - zeros).Clear();
            for (var mark = MarkOffset; isOfEarlierRelease && mark < log.Length; mark += DatabaseStream.PageBytes)
            {
                log[mark] = Math.Min(log[mark], (byte)1);
            }

            Directory.CreateDirectory(_folder["torn"]);
            await File.WriteAllBytesAsync(_folder["torn/state-log.db"], log, Stop);
            await File.WriteAllBytesAsync(_folder["torn/state.db"], Read("first/state.db"), Stop);
        }

        for (var start = 0; start < 2; start++)
        {
            await using var torn = Open("torn");
            Assert.Equal([200_000, 11], (await torn.ListAsync("rows", Stop)).Select(static row => row.Value.Length));
        }

        Assert.Contains("The last commit", Assert.Single(_log.Warnings), StringComparison.Ordinal);
        Assert.Null(LiteDbStateStore.LossIn(_folder["torn"]));
    }

    private static StateChange Row(string key, int digits) => new("rows", key, Encoding.UTF8.GetBytes(new string('1', digits)));

    private LiteDbStateStore Open(string name) => LiteDbStateStore.Open(_folder[name], _log.CreateLogger("state"));

    private byte[] Read(string name)
    {
        using var file = File.OpenHandle(_folder[name], share: FileShare.ReadWrite);
        var bytes = new byte[RandomAccess.GetLength(file)];
        RandomAccess.Read(file, bytes, 0);
        return bytes;
    }
}
