using System.IO.Hashing;
using System.Text;
using System.Text.Json;
using FlameEdge.State;

namespace FlameEdge.Live.History;

/// <summary>Stores the names of a history's values, so that its rows can be read after a change of the fields. Not thread-safe.</summary>
/// <param name="values">The present names.</param>
internal sealed class HistoryForms(IStateStore state, string dataset, IReadOnlyList<string> values)
{
    /// <summary>The collection of the documents that are needed to read a history.</summary>
    public const string Collection = "live_forms";

    private readonly string _present = HashOf(values);
    private readonly Dictionary<string, IReadOnlyList<string>> _known = new(StringComparer.Ordinal);

    /// <summary>The hash of some names.</summary>
    public string KeyOf(IReadOnlyList<string> names) => names == values ? _present : HashOf(names);

    /// <summary>The change that stores some names.</summary>
    public StateChange Change(IReadOnlyList<string> names) =>
        new(
            Collection,
            $"{dataset}.{KeyOf(names)}",
            JsonSerializer.SerializeToUtf8Bytes<string[]>([.. names], HistoryJson.Default.StringArray)
        );

    /// <summary>The names that have this hash; null if they are not stored. The present names are always the same object.</summary>
    public async ValueTask<IReadOnlyList<string>?> ReadAsync(string key, CancellationToken cancellationToken)
    {
        var names = key == _present ? values : _known.GetValueOrDefault(key);
        if (names is null && await state.ReadAsync(Collection, $"{dataset}.{key}", cancellationToken) is { } json)
        {
            _known[key] = names = JsonSerializer.Deserialize(json, HistoryJson.Default.StringArray) ?? [];
        }

        return names;
    }

    private static string HashOf(IReadOnlyList<string> names) =>
        Convert.ToHexStringLower(XxHash3.Hash(Encoding.UTF8.GetBytes(string.Join('\n', names))));
}
