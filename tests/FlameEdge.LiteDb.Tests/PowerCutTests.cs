using FlameEdge.Testing;
using LiteDB;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.LiteDb.Tests;

/// <summary>The power fails just before each flush. Of the pages that were written since the last one, any may be missing.</summary>
public sealed class PowerCutTests : IDisposable
{
    private const int PageBytes = DatabaseStream.PageBytes;
    private const int Commits = 16;
    private static readonly string[] s_keys = ["a", "b", "c"];
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("group", "all")]
    [InlineData(10)]
    [InlineData(7000)]
    public void A_confirmed_commit_stays_and_an_open_one_is_whole_or_absent(int letters)
    {
        var path = _folder["state.db"];
        var random = new Random(letters);
        var cuts = new List<(int Confirmed, byte[] Data, byte[] Log)>();
        byte[] data = [];
        byte[] log = [];
        var confirmed = 0;
        using (var file = new DatabaseFile(path, new() { Flush = Flush }))
        {
            for (; confirmed < Commits; confirmed++)
            {
                file.Commit(database => Write(database, confirmed + 1, letters));
                cuts.Add((confirmed + 1, data, log));
            }
        }

        Assert.All(cuts.Where(cut => cut.Confirmed > 0), cut =>
            Assert.InRange(NumberIn(cut.Data, cut.Log), cut.Confirmed, cut.Confirmed + 1)
        );

        void Flush(SafeFileHandle handle)
        {
            var newData = Read(path);
            var newLog = Read(DatabaseFile.LogOf(path));
            cuts.Add((confirmed, Mix(data, newData, random), Mix(log, newLog, random)));
            cuts.Add((confirmed, Mix(data, newData, random), Mix(log, newLog, random)));
            if (Read(handle).AsSpan().SequenceEqual(newData))
            {
                // The log is emptied next. That reaches the disk at the latest with its next pages.
                cuts.Add((confirmed, newData, log));
                data = newData;
                log = [];
            }
            else
            {
                log = newLog;
            }
        }
    }

    [Fact]
    public void A_small_row_that_is_replaced_costs_little_more_than_one_flush()
    {
        var flushes = 0;
        using var file = new DatabaseFile(_folder["state.db"], new() { Flush = _ => Interlocked.Increment(ref flushes) });
        file.Commit(database => Write(database, 0, letters: 100));
        flushes = 0;

        foreach (var number in Enumerable.Range(1, 100))
        {
            file.Commit(database => Write(database, number, letters: 100));
        }

        Assert.InRange(flushes, 100, 130);
    }

    private static bool Write(LiteDatabase database, int number, int letters)
    {
        foreach (var key in s_keys)
        {
            database.GetCollection("rows").Upsert(DocumentRow.Of(key, Enumerable.Repeat((byte)(number % 100), letters).ToArray()));
        }

        return true;
    }

    // A page that was not flushed has its new content, or its old one; zeros if it had none.
    private static byte[] Mix(byte[] flushed, byte[] written, Random random) =>
        [
            .. written
                .Chunk(PageBytes)
                .SelectMany(
                    (page, at) => random.Next(2) == 0 ? page : flushed.Chunk(PageBytes).ElementAtOrDefault(at) ?? new byte[PageBytes]
                ),
        ];

    private static byte[] Read(string path)
    {
        using var handle = File.OpenHandle(path, share: FileShare.ReadWrite);
        return Read(handle);
    }

    private static byte[] Read(SafeFileHandle handle)
    {
        var bytes = new byte[RandomAccess.GetLength(handle)];
        Assert.Equal(bytes.Length, RandomAccess.Read(handle, bytes, 0));
        return bytes;
    }

    // All rows of a commit hold its number, and nothing else.
    private int NumberIn(byte[] data, byte[] log)
    {
        var path = _folder["cut.db"];
        File.WriteAllBytes(path, data);
        File.WriteAllBytes(DatabaseFile.LogOf(path), log);
        using var file = new DatabaseFile(path, new() { Flush = _ => { } });
        var rows = file.Database.GetCollection("rows").FindAll().Select(DocumentRow.Json).ToList();
        Assert.Equal(s_keys.Length, rows.Count);
        return Assert.Single(rows.SelectMany(row => row).Distinct());
    }
}
