using LiteDB;

namespace FlameEdge.LiteDb;

/// <summary>Reads all rows of a collection in small queries.</summary>
/// <remarks>A query keeps each page that it has read in LiteDB's cache, and that cache never shrinks.</remarks>
internal static class RowScan
{
    private const int PagesOfQuery = 64;

    /// <summary>The rows in the order of their keys. The collection must not change meanwhile.</summary>
    public static IEnumerable<BsonDocument> Of(LiteDatabase database, string name)
    {
        var collection = database.GetCollection(name);
        var count = 0;
        var rows = FirstOf(collection.FindAll(), out var next);
        while (true)
        {
            foreach (var row in rows)
            {
                yield return row;
            }

            count += rows.Count;
            if (next is not { } from)
            {
                yield break;
            }

            var isOrdered = database.Collation.Compare(DocumentRow.Key(rows[0]), from) < 0;
            rows = FirstOf(collection.Find(BsonExpression.Create("_id >= @0", new BsonValue(from))), out next);
            if (!isOrdered || rows.Count == 0 || DocumentRow.Key(rows[0]) != from)
            {
                // The index has another order, as that of an old file from a machine with another language can have.
                rows = [.. collection.FindAll().Skip(count)];
                next = null;
            }
        }
    }

    // Also returns the key of the first row that is left out, or null.
    private static List<BsonDocument> FirstOf(IEnumerable<BsonDocument> query, out string? next)
    {
        var rows = new List<BsonDocument>();
        var pages = 0;
        foreach (var row in query)
        {
            if (pages >= PagesOfQuery)
            {
                next = DocumentRow.Key(row);
                return rows;
            }

            rows.Add(row);
            pages += 1 + (DocumentRow.Length(row) / DatabaseStream.PageBytes);
        }

        next = null;
        return rows;
    }
}
