using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>
/// Stores a reservoir as a head with the counts and one document per row. It writes only changes, and rarely, to spare flash memory.
/// </summary>
internal sealed class TelemetryStore(IStateStore state, TelemetrySettings settings)
{
    private const string Collection = "telemetry";
    private readonly Dictionary<int, TelemetryRow> _changed = [];
    private readonly TelemetryForm _form = TelemetryForm.Of(settings);

    // The number of measured labels; 0 if labels are classes.
    private readonly int _labels = NumberLabelRules.Of(settings)?.Labels.Count ?? 0;

    /// <summary>Rows that are not on disk yet.</summary>
    public int UnsavedCount => _changed.Count;

    /// <summary>
    /// Restores the reservoir and the hashes of received readings from an earlier run. Rows are read by the names of their features and
    /// classes.
    /// </summary>
    /// <returns>How many rows were deleted, because their windows, features or classes are of other settings.</returns>
    /// <exception cref="Diagnostics.StateException">The stored state is damaged.</exception>
    public async Task<int> LoadAsync(TelemetryReservoir reservoir, TakenReadings taken, CancellationToken cancellationToken)
    {
        if (await state.ReadAsync(Collection, HeadKey, cancellationToken) is not { } json)
        {
            return 0;
        }

        var documents = await RowsAsync(cancellationToken);
        var changes = StoredContent.Read($"telemetry '{settings.Name}'", () => Restore(json, documents, reservoir, taken));
        if (changes.All.Count > 0)
        {
            await state.CommitAsync(changes.All, cancellationToken);
        }

        return changes.Deleted;
    }

    /// <summary>Notes a change.</summary>
    public void Put(int place, TelemetryRow row) => _changed[place] = row;

    /// <summary>Writes all changes with the counts they belong to, together or not at all.</summary>
    public async Task SaveAsync(IReadOnlyList<long> seen, TakenReadings taken, CancellationToken cancellationToken)
    {
        if (_changed.Count == 0)
        {
            return;
        }

        await state.CommitAsync(
            [Head(seen, taken), .. _changed.Select(entry => new StateChange(Collection, KeyOf(entry.Key), Write(entry.Value)))],
            cancellationToken
        );
        _changed.Clear();
    }

    private string HeadKey => settings.Name;

    private string KeyOf(int place) => string.Create(CultureInfo.InvariantCulture, $"{settings.Name}.{place}");

    private StateChange Head(IReadOnlyList<long> seen, TakenReadings taken) =>
        new(
            Collection,
            HeadKey,
            JsonSerializer.SerializeToUtf8Bytes(
                new TelemetryHead(Meaning(), [.. seen], taken.ToBytes(), _form),
                TelemetryStoreJson.Default.TelemetryHead
            )
        );

    // All rows are rewritten in one commit, so a kill leaves either the old rows or the new ones.
    private List<StateChange> Rewritten(
        IReadOnlyList<KeyValuePair<string, byte[]>> documents,
        TelemetryReservoir reservoir,
        TakenReadings taken
    )
    {
        var rows = reservoir.Placed.ToDictionary(entry => KeyOf(entry.Place), entry => entry.Row, StringComparer.Ordinal);
        return
        [
            Head(reservoir.Seen, taken),
            .. documents.Where(document => !rows.ContainsKey(document.Key)).Select(Deletion),
            .. rows.Select(row => new StateChange(Collection, row.Key, Write(row.Value))),
        ];
    }

    // Returns the changes that adapt the store to the current settings, and how many rows they delete.
    private (List<StateChange> All, int Deleted) Restore(
        byte[] json,
        IReadOnlyList<KeyValuePair<string, byte[]>> documents,
        TelemetryReservoir reservoir,
        TakenReadings taken
    )
    {
        var head = JsonSerializer.Deserialize(json, TelemetryStoreJson.Default.TelemetryHead);

        // Heads of version 6f28c15 name no features and classes, so they are compared as a whole.
        var stored = head?.Form ?? (head?.Meaning == Meaning() ? _form : null);
        if (head is null || stored?.CanBecome(_form) != true)
        {
            return ([new(Collection, HeadKey, null), .. documents.Select(Deletion)], documents.Count);
        }

        taken.Restore(head.Taken);
        var rows = documents.Select(row => Read(row, stored)).OfType<(int Place, TelemetryRow Row)>().ToList();
        if (stored.Matches(_form))
        {
            reservoir.Restore(head.Seen, rows);
            return (head.Form is null ? [Head(head.Seen, taken)] : [], 0);
        }

        reservoir.Restore(stored.Convert(head.Seen, _form), reservoir.Places(stored.Convert(rows, _form)));
        return (Rewritten(documents, reservoir, taken), documents.Count - reservoir.Count);
    }

    private static StateChange Deletion(KeyValuePair<string, byte[]> document) => new(Collection, document.Key, null);

    private async Task<IReadOnlyList<KeyValuePair<string, byte[]>>> RowsAsync(CancellationToken cancellationToken) =>
        [
            .. (await state.ListAsync(Collection, cancellationToken)).Where(entry =>
                entry.Key.StartsWith($"{settings.Name}.", StringComparison.Ordinal)
            ),
        ];

    // The meaning of a row's values, in the format of version 6f28c15.
    private string Meaning() =>
        $"{string.Join(',', _form.Features)}|{string.Join(',', _form.Classes)}|{settings.RateHz}|{WindowBuffer.LengthsOf(settings).Samples}|"
        + $"{settings.Reservoir.Capacity}|{settings.Reservoir.Balanced}|{settings.Reservoir.Seed}";

    private (int Place, TelemetryRow Row)? Read(KeyValuePair<string, byte[]> document, TelemetryForm stored)
    {
        var row = JsonSerializer.Deserialize(document.Value, TelemetryStoreJson.Default.TelemetryDocument);
        return
            row is not null
            && row.Label >= 0
            && row.Label < stored.Classes.Length
            && row.Features.Length == stored.Length * sizeof(float)
            && (_labels == 0 || (row.Values?.Length / sizeof(double)) is { } values && (values == _labels || values == 2 * _labels))
            ? (
                int.Parse(document.Key.AsSpan(settings.Name.Length + 1), CultureInfo.InvariantCulture),
                WithValues(
                    new TelemetryRow(MemoryMarshal.Cast<byte, float>(row.Features).ToArray(), row.Label) { Number = row.Number },
                    row
                )
            )
            : null;
    }

    private TelemetryRow WithValues(TelemetryRow row, TelemetryDocument stored)
    {
        if (_labels == 0)
        {
            return row;
        }

        var values = MemoryMarshal.Cast<byte, double>(stored.Values);
        return row with
        {
            Values = values[.._labels].ToArray(),
            Last = values.Length > _labels ? values[_labels..].ToArray() : null,
            Waited = stored.Waited,
        };
    }

    // JSON of floats would be four times as long.
    private static byte[] Write(TelemetryRow row) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new TelemetryDocument(row.Label, MemoryMarshal.AsBytes(row.Features.AsSpan()).ToArray(), row.Number)
            {
                Values = row.Values is { } values ? MemoryMarshal.AsBytes<double>([.. values, .. row.Last ?? []]).ToArray() : null,
                Waited = row.Waited,
            },
            TelemetryStoreJson.Default.TelemetryDocument
        );
}

/// <summary>
/// The head of a stored reservoir: the meaning of its rows, the counts of offered rows, the readings taken and the form. Older heads lack
/// the last two.
/// </summary>
internal sealed record TelemetryHead(string Meaning, long[] Seen, byte[]? Taken = null, TelemetryForm? Form = null);

/// <summary>A stored row; the features are little-endian floats. Older ones lack the number.</summary>
internal sealed record TelemetryDocument(int Label, byte[] Features, long Number = 0)
{
    /// <summary>
    /// The row's measured labels, followed by the last known values, as little-endian doubles; null if labels are classes.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public byte[]? Values { get; init; }

    /// <summary>The number of rows that got their label while this row waited for its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Waited { get; init; }
}

/// <summary>JSON of stored reservoirs, source-generated.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(TelemetryHead))]
[JsonSerializable(typeof(TelemetryDocument))]
internal sealed partial class TelemetryStoreJson : JsonSerializerContext;
