using System.Collections;
using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.FromCode;

/// <summary>A record's values by column name. Each value is read from the record when it is asked for.</summary>
internal sealed class RecordRow<[DynamicallyAccessedMembers(RecordRows.Members)] T>(object record) : IReadOnlyDictionary<string, object?>
{
    /// <inheritdoc/>
    public int Count => RecordColumns<T>.All.Length;

    /// <inheritdoc/>
    public IEnumerable<string> Keys => RecordColumns<T>.All.Select(static column => column.Name);

    /// <inheritdoc/>
    public IEnumerable<object?> Values => RecordColumns<T>.All.Select(column => column.Read(record));

    /// <inheritdoc/>
    public object? this[string key] => RecordColumns<T>.All[RecordColumns<T>.Places[key]].Read(record);

    /// <inheritdoc/>
    public bool ContainsKey(string key) => RecordColumns<T>.Places.ContainsKey(key);

    /// <inheritdoc/>
    public bool TryGetValue(string key, out object? value)
    {
        var isThere = RecordColumns<T>.Places.TryGetValue(key, out var place);
        value = isThere ? RecordColumns<T>.All[place].Read(record) : null;
        return isThere;
    }

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<string, object?>> GetEnumerator()
    {
        foreach (var (name, read) in RecordColumns<T>.All)
        {
            yield return new(name, read(record));
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
