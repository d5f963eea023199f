using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>A random sample of bounded size from a stream of rows. The same stream and seed keep the same rows.</summary>
/// <remarks>
/// Not thread-safe. A class with at most <see cref="RowCopies.OfClass"/> rows gives none to a larger class, and is sampled separately. In a
/// balanced reservoir, each class has an equal share of the places.
/// </remarks>
/// <seealso href="https://doi.org/10.1145/3147.3165">Vitter 1985: random sampling with a reservoir, algorithm R</seealso>
internal sealed class TelemetryReservoir
{
    private readonly TelemetryReservoirSettings _settings;
    private readonly TelemetryRow?[] _rows;
    private readonly long[] _seen;
    private readonly long[] _seenOfClass;
    private readonly int[] _counts;

    // For each part, no place before this one is free.
    private readonly int[] _filled;

    public TelemetryReservoir(TelemetryReservoirSettings settings, int classCount)
    {
        _settings = settings;
        _rows = new TelemetryRow?[settings.Capacity];
        _seen = new long[settings.Balanced ? classCount : 1];
        _seenOfClass = new long[classCount];
        _counts = new int[classCount];
        _filled = new int[_seen.Length];
    }

    /// <summary>The number of rows offered so far, per class if the reservoir is balanced.</summary>
    public IReadOnlyList<long> Seen => _seen;

    /// <summary>The number of rows of each class that were offered so far.</summary>
    public IReadOnlyList<long> SeenOfClass => _seenOfClass;

    /// <summary>The stored rows, in the order of their places.</summary>
    public IEnumerable<TelemetryRow> Rows => _rows.OfType<TelemetryRow>();

    /// <summary>The number of stored rows.</summary>
    public int Count { get; private set; }

    /// <summary>The number of rows of each class.</summary>
    public IReadOnlyList<int> Counts => _counts;

    /// <summary>Offers a row. Returns its place and the numbered row, or null if it is not kept.</summary>
    public (int Place, TelemetryRow Row)? Offer(TelemetryRow row)
    {
        var part = _settings.Balanced ? row.Label : 0;
        var (start, length) = PartOf(part);
        var number = _seen[part]++;
        _seenOfClass[row.Label]++;

        // The draw depends on the row's number alone, so that a restart goes on with the same choices.
        var draw = new PortableRandom(_settings.Seed, (ulong)part, (ulong)number).NextDouble();
        var drawn = (long)(draw * (number + 1));
        int? uniform = drawn < length ? (int)drawn : null;
        var chosen = FreePlaceOf(part) ?? (_seen.Length == _counts.Length ? uniform : SparingSmallClasses(row.Label, draw, uniform));
        if (chosen is not { } place)
        {
            return null;
        }

        row = row with { Number = number };
        Put(start + place, row);
        return (start + place, row);
    }

    /// <summary>Restores the state of an earlier run.</summary>
    public void Restore(IReadOnlyList<long> counts, IEnumerable<(int Place, TelemetryRow Row)> kept)
    {
        for (var part = 0; part < _seen.Length && part < counts.Count; part++)
        {
            _seen[part] = counts[part];
        }

        foreach (var (place, row) in kept.Where(entry => entry.Place >= 0 && entry.Place < _rows.Length))
        {
            Put(place, row);
        }
    }

    /// <summary>Restores <see cref="SeenOfClass"/>, after the rows. Counts that were not stored are estimated from the rows.</summary>
    public void RestoreClasses(IReadOnlyList<long> seenOfClass)
    {
        var seenPerRow = _seen.Aggregate(0.0, static (sum, count) => sum + count) / Math.Max(1, Count);
        for (var label = 0; label < _counts.Length; label++)
        {
            var seen = label < seenOfClass.Count ? seenOfClass[label] : (long)(seenPerRow * _counts[label]);
            _seenOfClass[label] = Math.Clamp(seen, _counts[label], long.MaxValue / 2);
        }
    }

    /// <summary>Takes a row that was stored with other settings. Returns its place, or null if its part is full.</summary>
    public int? TryAdd(TelemetryRow row)
    {
        var part = _settings.Balanced ? row.Label : 0;
        if (FreePlaceOf(part) is not { } free)
        {
            return null;
        }

        var place = PartOf(part).Start + free;
        Put(place, row);
        _seen[part] = Math.Max(_seen[part], Math.Max(row.Number, free) + 1);
        return place;
    }

    // The place of the row that a new one replaces in a full reservoir; null if it replaces none.
    private int? SparingSmallClasses(int label, double draw, int? uniform)
    {
        var own = _counts[label];
        if (own < RowCopies.OfClass && _counts.Max() is var most && most > own + 1)
        {
            return PlaceOf(Array.IndexOf(_counts, most), (int)(draw * most));
        }

        if (uniform is { } place && _rows[place] is { } former && _counts[former.Label] > RowCopies.OfClass)
        {
            return place;
        }

        // The rows of a rare class are a sample of that class, so a later incident gets its share.
        var share = Math.Min(own, RowCopies.OfClass);
        var amongOwn = draw * _seenOfClass[label];
        return amongOwn < share ? PlaceOf(label, Math.Min(own - 1, (int)(amongOwn * ((double)own / share)))) : null;
    }

    private int PlaceOf(int label, int rank) => _rows.Index().Where(one => one.Item?.Label == label).ElementAt(rank).Index;

    // A reservoir whose capacity was raised has free places, however many rows it has seen.
    private int? FreePlaceOf(int part)
    {
        var (start, length) = PartOf(part);
        while (_filled[part] < length && _rows[start + _filled[part]] is not null)
        {
            _filled[part]++;
        }

        return _filled[part] < length ? _filled[part] : null;
    }

    private void Put(int place, TelemetryRow row)
    {
        if (_rows[place] is { } former)
        {
            _counts[former.Label]--;
        }
        else
        {
            Count++;
        }

        _counts[row.Label]++;
        _rows[place] = row;
    }

    private (int Start, int Length) PartOf(int part)
    {
        var start = (int)((long)_settings.Capacity * part / _seen.Length);
        return (start, (int)((long)_settings.Capacity * (part + 1) / _seen.Length) - start);
    }
}

/// <summary>A window's features and label.</summary>
/// <param name="Features">[features]</param>
/// <param name="Label">The class's index; 0 if the label is a measured value.</param>
internal sealed record TelemetryRow(float[] Features, int Label)
{
    /// <summary>
    /// The number of rows offered to the reservoir before this one, counted per class in a balanced reservoir. It is 0 for rows that
    /// version 6f28c15 stored.
    /// </summary>
    public long Number { get; init; }

    /// <summary>The measured values that are the row's labels: [labels]; null if the label is a class.</summary>
    public double[]? Values { get; init; }

    /// <summary>The newest measured values that were known when the row was measured; null if labels are known only afterwards.</summary>
    public double[]? Last { get; init; }

    /// <summary>The number of earlier rows that got their label only after this row was measured.</summary>
    public long Waited { get; init; }

    /// <summary>The number that all rows of one clip share; null for other rows.</summary>
    public long? Recording { get; init; }
}
