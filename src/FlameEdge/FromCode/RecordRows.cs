using System.Collections;
using System.Data;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace FlameEdge.FromCode;

/// <summary>Gives the values of a program's row by their column names.</summary>
internal static class RecordRows
{
    /// <summary>The members of a record type that a native build must keep.</summary>
    public const DynamicallyAccessedMemberTypes Members =
        DynamicallyAccessedMemberTypes.PublicProperties | DynamicallyAccessedMemberTypes.PublicFields;

    /// <summary>The values of a dictionary, a JSON object, a database reader's current row, or an object with public properties.</summary>
    /// <exception cref="ArgumentException">The row is null, or has no named values.</exception>
    public static IReadOnlyDictionary<string, object?> Of<[DynamicallyAccessedMembers(Members)] T>(T row) =>
        row switch
        {
            null => throw new ArgumentNullException(nameof(row), "The row is null"),
            IReadOnlyDictionary<string, object?> named => named,
            IDictionary other => Named(other),
            IEnumerable<KeyValuePair<string, object?>> pairs => Named(pairs),
            IEnumerable<KeyValuePair<string, double>> pairs => Named(pairs),
            IEnumerable<KeyValuePair<string, string?>> pairs => Named(pairs),
            JsonObject json => Named(json),
            JsonElement { ValueKind: JsonValueKind.Object } json => Named(
                json.EnumerateObject().Select(static value => KeyValuePair.Create(value.Name, value.Value))
            ),
            IDataRecord record => Named(
                Enumerable.Range(0, record.FieldCount).Select(at => KeyValuePair.Create(record.GetName(at), record.GetValue(at)))
            ),
            IEnumerable or JsonElement or JsonNode => throw NoRow(row, "has no names for its values"),
            _ when RecordColumns<T>.All.Length == 0 => throw NoRow(row, $"is given as {typeof(T).Name}, which has no public properties"),
            _ => new RecordRow<T>(row),
        };

    /// <summary>True if the members of a type are its columns. False for a type that names its values, as a dictionary does.</summary>
    public static bool IsRecord<T>() =>
        !typeof(T).IsAssignableTo(typeof(IEnumerable)) && !typeof(T).IsAssignableTo(typeof(IDataRecord)) && typeof(T) != typeof(JsonNode);

    private static ArgumentException NoRow(object row, string why) =>
        new($"The {row.GetType().Name} {why}. Give a dictionary, or a record with a property for each column", nameof(row));

    private static Dictionary<string, object?> Named(IDictionary row)
    {
        var named = new Dictionary<string, object?>(row.Count, StringComparer.Ordinal);
        foreach (DictionaryEntry entry in row)
        {
            named[entry.Key as string ?? throw NoRow(row, "has keys that are not texts")] = entry.Value;
        }

        return named;
    }

    private static Dictionary<string, object?> Named<TValue>(IEnumerable<KeyValuePair<string, TValue>> row)
    {
        var named = new Dictionary<string, object?>(StringComparer.Ordinal);
        foreach (var (name, value) in row)
        {
            if (!named.TryAdd(name, value))
            {
                throw new ArgumentException($"The row has '{name}' twice. Give each column a name of its own", nameof(row));
            }
        }

        return named;
    }
}
