using FlameEdge.Models;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>A uniform random sample of bounded size from a stream of rows. The same stream and seed keep the same rows.</summary>
/// <remarks>Not thread-safe. In a balanced reservoir, each class has an equal share of the places and is sampled separately.</remarks>
/// <seealso href="https://doi.org/10.1145/3147.3165">Vitter 1985: random sampling with a reservoir, algorithm R</seealso>
internal sealed class TelemetryReservoir
{
    private readonly TelemetryReservoirSettings _settings;
    private readonly TelemetryRow?[] _rows;
    private readonly long[] _seen;
    private readonly int[] _counts;

    // For each part, no place before this one is free.
    private readonly int[] _filled;

    public TelemetryReservoir(TelemetryReservoirSettings settings, int classCount)
    {
        _settings = settings;
        _rows = new TelemetryRow?[settings.Capacity];
        _seen = new long[settings.Balanced ? classCount : 1];
        _counts = new int[classCount];
        _filled = new int[_seen.Length];
    }

    /// <summary>The number of rows offered so far, per class if the reservoir is balanced.</summary>
    public IReadOnlyList<long> Seen => _seen;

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

        // The draw depends on the row's number alone, so that a restart goes on with the same choices.
        var place = FreePlaceOf(part) ?? (long)(new PortableRandom(_settings.Seed, (ulong)part, (ulong)number).NextDouble() * (number + 1));
        if (place >= length)
        {
            return null;
        }

        row = row with { Number = number };
        Put(start + (int)place, row);
        return (start + (int)place, row);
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
