using System.Globalization;
using System.Text;
using FlameEdge.Testing;

namespace FlameEdge.LiteDb.Tests;

/// <summary>A scan returns each row once, and does not keep the database in memory.</summary>
public sealed class RowScanTests : IDisposable
{
    private const string Rows = "rows";
    private readonly TemporaryFolder _folder = new();

    private string Path => _folder["state.db"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("group", "all")]
    [InlineData(0, 10)]
    [InlineData(64, 10)]
    [InlineData(65, 10)]
    [InlineData(5000, 6000)]
    [InlineData(30, 1_000_000)]
    public void All_rows_are_read_in_order_with_a_small_cache(int count, int bytes)
    {
        var keys = Fill(count, bytes);
        using var file = new DatabaseFile(Path);

        Assert.Equal(keys, RowScan.Of(file.Database, Rows).Select(DocumentRow.Key));

        // LiteDB reuses pages only after it has allocated 12, 50, 100, 500 and 1000. The large cases have more than twice as many.
        Assert.InRange(file.Database.GetCollection("$database").FindAll().Single()["cache"]["extendPages"].AsInt32, 1, 1662);
    }

    [Fact]
    public void An_index_in_another_order_loses_no_row()
    {
        var keys = Fill(1000, 10);

        // The file's header has the options of its collation at this place.
        const int CompareOptionsOffset = 84;
        var bytes = File.ReadAllBytes(Path);
        BitConverter.GetBytes((int)CompareOptions.IgnoreCase).CopyTo(bytes, CompareOptionsOffset);
        File.WriteAllBytes(Path, bytes);
        using var file = new DatabaseFile(Path);

        Assert.Contains(keys, key => file.Database.GetCollection(Rows).FindById(key) is null);
        Assert.Equal(keys, RowScan.Of(file.Database, Rows).Select(DocumentRow.Key));
    }

    private string[] Fill(int count, int bytes)
    {
        string[] keys = [.. Enumerable.Range(0, count).Select(static number => $"{"aZé'"[number % 4]}.{number}")];
        var text = Encoding.UTF8.GetBytes(new string('7', bytes));
        using var file = new DatabaseFile(Path, new() { Flush = static _ => { } });
        file.Commit(database => database.GetCollection(Rows).Insert(keys.Select(key => DocumentRow.Of(key, text))) > 0);
        return [.. keys.Order(StringComparer.Ordinal)];
    }
}
