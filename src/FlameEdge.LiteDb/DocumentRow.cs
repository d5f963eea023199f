using System.IO.Hashing;
using System.Text;
using FlameEdge.State;
using LiteDB;

namespace FlameEdge.LiteDb;

/// <summary>
/// Stores a document as a row with a checksum. LiteDB has no page checksums, so a flipped bit in a text would go unnoticed.
/// </summary>
internal static class DocumentRow
{
    private const string Id = "_id";
    private const string Text = "json";
    private const string Sum = "xxh3";

    /// <summary>The row of a document.</summary>
    public static BsonDocument Of(string key, ReadOnlySpan<byte> json) =>
        new()
        {
            [Id] = key,
            [Text] = Encoding.UTF8.GetString(json),
            [Sum] = Checksum(key, json),
        };

    /// <summary>Stores or deletes a document. Returns false if that changes nothing.</summary>
    public static bool Apply(LiteDatabase database, StateChange change)
    {
        var collection = database.GetCollection(change.Collection);
        if (change.Document is not { } document)
        {
            return collection.Delete(change.Key);
        }

        collection.Upsert(Of(change.Key, document.Span));
        return true;
    }

    /// <summary>The key of a row.</summary>
    public static string Key(BsonDocument row) => row[Id].AsString;

    /// <summary>The length of a row's document, in characters.</summary>
    public static int Length(BsonDocument row) => row[Text].AsString.Length;

    /// <summary>The document of a row.</summary>
    /// <exception cref="InvalidDataException">The row does not match its checksum.</exception>
    public static byte[] Json(BsonDocument row)
    {
        var json = Encoding.UTF8.GetBytes(row[Text].AsString);
        return row[Sum].IsInt64 && row[Sum].AsInt64 == Checksum(Key(row), json)
            ? json
            : throw new InvalidDataException("a row does not match its checksum");
    }

    private static long Checksum(string key, ReadOnlySpan<byte> json) =>
        (long)XxHash3.HashToUInt64(json, (long)XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(key)));
}
