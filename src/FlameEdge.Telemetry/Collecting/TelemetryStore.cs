using System.Globalization;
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
    private const string AsideCollection = "telemetry_aside";
    private readonly Dictionary<int, TelemetryRow> _changed = [];
    private readonly TelemetryForm _form = TelemetryForm.Of(settings);

    // The number of measured labels; 0 if labels are classes.
    private readonly int _labels = NumberLabelRules.Of(settings)?.Labels.Count ?? 0;

    private RowSet[] _aside = [];

    /// <summary>Rows that are set aside, because they do not fit the settings.</summary>
    public int AsideCount => int.CreateSaturating(_aside.Sum(static set => (long)set.Count));

    /// <summary>Rows that are not on disk yet.</summary>
    public int UnsavedCount => _changed.Count;

    /// <summary>
    /// Restores the reservoir and the hashes of received readings from an earlier run. Rows are read by the names of their features and
    /// classes.
    /// </summary>
    /// <returns>A line for the log if other settings have set rows aside or brought them back; otherwise null.</returns>
    /// <exception cref="Diagnostics.StateException">The stored state is damaged.</exception>
    public async Task<string?> LoadAsync(TelemetryReservoir reservoir, TakenReadings taken, CancellationToken cancellationToken)
    {
        if (await state.ReadAsync(Collection, HeadKey, cancellationToken) is not { } json)
        {
            return null;
        }

        var owner = $"telemetry '{settings.Name}'";
        var documents = await RowsAsync(Collection, cancellationToken);
        var (head, stored) = StoredContent.Read(owner, () => ReadHead(json, taken));
        if (StoredContent.Read(owner, () => stored.Matches(_form)))
        {
            StoredContent.Read(owner, () => reservoir.Restore(head.Seen, documents.Select(Read).OfType<(int, TelemetryRow)>()));
            reservoir.RestoreClasses(head.SeenOfClass ?? []);
            await (head.Form is null ? state.CommitAsync([Head(reservoir, taken)], cancellationToken) : default);
            return null;
        }

        var before = AsideCount;
        var aside = await RowsAsync(AsideCollection, cancellationToken);
        var refit = new RowRefit(_form, settings.Reservoir, reservoir, _labels);
        StoredContent.Read(owner, () =>
        {
            reservoir.Restore(stored.CanBecome(_form) ? stored.Convert(head.Seen, _form, settings.Reservoir.Balanced) : [], []);
            refit.Run(SetsOf(stored, documents, aside));
            reservoir.RestoreClasses(stored.CanBecome(_form) ? stored.Convert(head.SeenOfClass ?? [], _form) : []);
        });
        _aside = [.. refit.Aside.Select(static one => one.Set)];

        // All rows are rewritten in one commit, so a kill leaves either the old rows or the new ones.
        await state.CommitAsync(
            [
                Head(reservoir, taken),
                .. Replace(Collection, documents, refit.Placed.Select(row => (KeyOf(row.Key), row.Value))),
                .. Replace(
                    AsideCollection,
                    aside,
                    refit.Aside.SelectMany(one => one.Rows.Select((row, index) => ($"{KeyOf(one.Set.Id)}.{index}", row)))
                ),
            ],
            cancellationToken
        );
        var limit = $"more than {RowRefit.SureSets} sets stay aside only within {RowRefit.MaxMegabytes} MB";
        return before == 0 && AsideCount == 0
            ? null
            : $"its settings have changed; {reservoir.Count} rows are in use, and {AsideCount} are set aside until their settings return"
                + (refit.Removed > 0 ? $"; {refit.Removed} rows were deleted, because {limit}" : "");
    }

    /// <summary>Deletes the rows that are set aside.</summary>
    public async Task DiscardAsync(TelemetryReservoir reservoir, TakenReadings taken, CancellationToken cancellationToken)
    {
        var aside = await RowsAsync(AsideCollection, cancellationToken);
        await state.CommitAsync([Head(reservoir, taken, aside: []), .. Replace(AsideCollection, aside, [])], cancellationToken);
        _aside = [];
    }

    /// <summary>Notes a change.</summary>
    public void Put(int place, TelemetryRow row) => _changed[place] = row;

    /// <summary>Writes all changes with the counts they belong to, together or not at all.</summary>
    public async Task SaveAsync(TelemetryReservoir reservoir, TakenReadings taken, CancellationToken cancellationToken)
    {
        if (_changed.Count == 0)
        {
            return;
        }

        await state.CommitAsync(
            [
                Head(reservoir, taken),
                .. _changed.Select(entry => new StateChange(Collection, KeyOf(entry.Key), Write(TelemetryDocument.Of(entry.Value)))),
            ],
            cancellationToken
        );
        _changed.Clear();
    }

    private string HeadKey => settings.Name;

    private string KeyOf(long place) => string.Create(CultureInfo.InvariantCulture, $"{settings.Name}.{place}");

    private StateChange Head(TelemetryReservoir reservoir, TakenReadings taken, RowSet[]? aside = null) =>
        new(
            Collection,
            HeadKey,
            JsonSerializer.SerializeToUtf8Bytes(
                new TelemetryHead(Meaning(), [.. reservoir.Seen], taken.ToBytes(), _form, aside ?? _aside, [.. reservoir.SeenOfClass]),
                TelemetryStoreJson.Default.TelemetryHead
            )
        );

    private (TelemetryHead Head, TelemetryForm Form) ReadHead(byte[] json, TakenReadings taken)
    {
        var head = JsonSerializer.Deserialize(json, TelemetryStoreJson.Default.TelemetryHead) ?? new(string.Empty, []);

        // Heads of version 6f28c15 have their features and classes only in one text.
        var stored = head.Form
            ?? (
                head.Meaning == Meaning() ? _form
                : head.Meaning.Split('|', 3) is [var features, var classes, var sampling]
                    ? new(features.Split(','), classes.Split(','), sampling)
                : new([], [], head.Meaning)
            );
        _aside = [.. (head.Aside ?? []).Where(static set => set.Count > 0)];
        taken.Restore(stored.CanBecome(_form) ? head.Taken : null);
        return (head, stored);
    }

    private List<(RowSet, List<TelemetryDocument>)> SetsOf(
        TelemetryForm stored,
        IReadOnlyList<KeyValuePair<string, byte[]>> used,
        IReadOnlyList<KeyValuePair<string, byte[]>> aside
    ) =>
        [
            .. _aside.Select(set => (set, Parse(aside.Where(row => row.Key.StartsWith($"{KeyOf(set.Id)}.", StringComparison.Ordinal))))),
            (new(_aside.Select(static set => set.Id).DefaultIfEmpty().Max() + 1, stored, used.Count), Parse(used)),
        ];

    private static IEnumerable<StateChange> Replace(
        string collection,
        IEnumerable<KeyValuePair<string, byte[]>> before,
        IEnumerable<(string Key, TelemetryDocument Row)> after
    ) =>
        after
            .Select(row => new StateChange(collection, row.Key, Write(row.Row)))
            .UnionBy(before.Select(row => new StateChange(collection, row.Key, null)), static change => change.Key);

    private async Task<IReadOnlyList<KeyValuePair<string, byte[]>>> RowsAsync(string collection, CancellationToken cancellationToken) =>
        [
            .. (await state.ListAsync(collection, cancellationToken)).Where(entry =>
                entry.Key.StartsWith($"{settings.Name}.", StringComparison.Ordinal)
            ),
        ];

    // The meaning of a row's values, in the format of version 6f28c15.
    private string Meaning() =>
        $"{string.Join(',', _form.Features)}|{string.Join(',', _form.Classes)}|{settings.RateHz}|{WindowBuffer.LengthsOf(settings).Samples}|"
        + $"{settings.Reservoir.Capacity}|{settings.Reservoir.Balanced}|{settings.Reservoir.Seed}";

    private (int Place, TelemetryRow Row)? Read(KeyValuePair<string, byte[]> document) =>
        Parse(document.Value)?.ToRow(_form, _labels) is { } row
            ? (int.Parse(document.Key.AsSpan(settings.Name.Length + 1), CultureInfo.InvariantCulture), row)
            : null;

    private static List<TelemetryDocument> Parse(IEnumerable<KeyValuePair<string, byte[]>> documents) =>
        [.. documents.Select(static document => Parse(document.Value)).OfType<TelemetryDocument>()];

    private static TelemetryDocument? Parse(byte[] json) => JsonSerializer.Deserialize(json, TelemetryStoreJson.Default.TelemetryDocument);

    private static byte[] Write(TelemetryDocument row) =>
        JsonSerializer.SerializeToUtf8Bytes(row, TelemetryStoreJson.Default.TelemetryDocument);
}

/// <summary>
/// The head of a stored reservoir: the meaning of its rows, the counts of offered rows, the readings taken, the form, the sets
/// that are aside, and the counts of offered rows by class. Older heads lack the last four.
/// </summary>
internal sealed record TelemetryHead(
    string Meaning,
    long[] Seen,
    byte[]? Taken = null,
    TelemetryForm? Form = null,
    RowSet[]? Aside = null,
    long[]? SeenOfClass = null
);

/// <summary>JSON of stored reservoirs, source-generated.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(TelemetryHead))]
[JsonSerializable(typeof(TelemetryDocument))]
internal sealed partial class TelemetryStoreJson : JsonSerializerContext;
