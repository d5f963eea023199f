using System.IO.Hashing;
using System.Text;
using System.Text.Unicode;
using FlameEdge.State;
using LiteDB;

namespace FlameEdge.LiteDb;

/// <summary>
/// Stores a document as a row with a checksum. LiteDB has no page checksums, so a flipped bit in a text would go unnoticed.
/// </summary>
/// <remarks>
/// A document that is no text has fields of its own, beside an empty text. Without that text, releases up to 0.5.0 would take the whole
/// database for damaged, and set it aside.
/// </remarks>
internal static class DocumentRow
{
    private const string Id = "_id";
    private const string Text = "json";
    private const string Sum = "xxh3";
    private const string Bytes = "b";
    private const string SumOfBytes = "x";

    /// <summary>The row of a document.</summary>
    public static BsonDocument Of(string key, ReadOnlySpan<byte> json)
    {
        var text = Utf8.IsValid(json) ? json : "{}"u8;
        var row = new BsonDocument
        {
            [Id] = key,
            [Text] = Encoding.UTF8.GetString(text),
            [Sum] = Checksum(key, text),
        };
        if (text != json)
        {
            row[Bytes] = json.ToArray();
            row[SumOfBytes] = Checksum(key, json);
        }

        return row;
    }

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

    /// <summary>The length of a row's document, in characters or bytes.</summary>
    public static int Length(BsonDocument row) => row[Bytes].IsBinary ? row[Bytes].AsBinary.Length : row[Text].AsString.Length;

    /// <summary>The document of a row.</summary>
    /// <exception cref="InvalidDataException">The row does not match its checksum.</exception>
    public static byte[] Json(BsonDocument row)
    {
        var isText = !row.ContainsKey(Bytes) && !row.ContainsKey(SumOfBytes);
        var json = isText ? Encoding.UTF8.GetBytes(row[Text].AsString) : row[Bytes].AsBinary;
        var sum = row[isText ? Sum : SumOfBytes];
        return json is not null && sum.IsInt64 && sum.AsInt64 == Checksum(Key(row), json)
            ? json
            : throw new InvalidDataException("a row does not match its checksum");
    }

    private static long Checksum(string key, ReadOnlySpan<byte> json) =>
        (long)XxHash3.HashToUInt64(json, (long)XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(key)));
}
