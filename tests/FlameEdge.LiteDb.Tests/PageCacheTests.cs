using FlameEdge.Testing;
using LiteDB;

namespace FlameEdge.LiteDb.Tests;

/// <summary>A database that opens at the same moment as ours gets our small cache, so this class runs alone.</summary>
[Collection(VirtualClock.Alone)]
public sealed class PageCacheTests
{
    [Fact]
    public void The_own_database_of_a_program_keeps_the_usual_cache()
    {
        using var folder = new TemporaryFolder();
        using var ours = new DatabaseFile(folder["state.db"]);
        using var own = new LiteDatabase(new MemoryStream());

        // Each row fills a page, and one commit holds them all.
        own.GetCollection("rows").Insert(Enumerable.Range(0, 200).Select(static _ => new BsonDocument { ["bytes"] = new byte[6000] }));

        // LiteDB's pieces have 12, 50, 100 and 500 pages. Ours would add up to 212 or 262.
        Assert.Equal(662, own.GetCollection("$database").FindAll().Single()["cache"]["extendPages"].AsInt32);
    }
}
