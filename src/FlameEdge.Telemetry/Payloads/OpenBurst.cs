namespace FlameEdge.Telemetry.Payloads;

/// <summary>The parts of one burst that have come so far.</summary>
/// <param name="first">The place of the part that came first.</param>
/// <param name="packings">How each field is packed: [fields], null for a field of numbers.</param>
internal sealed class OpenBurst(PartPlace first, SampleBytes?[] packings)
{
    // An upper estimate of the memory beside the samples: of a burst with its names, of a part, and of a field in a part.
    private const int BurstBytes = 1024;
    private const int PartBytes = 256;
    private const int FieldBytes = 96;

    private readonly SortedDictionary<int, Reading> _parts = [];

    // The samples of each field, or its bytes if it is packed.
    private readonly long[] _lengths = new long[packings.Length];
    private int _highest;

    public string? Id => first.Id;

    /// <inheritdoc cref="PartPlace.Count"/>
    public int? Count => first.Count;

    /// <summary>The number of the part that came last.</summary>
    public int LastNumber { get; private set; }

    /// <summary>The lowest number of its parts.</summary>
    public int Lowest { get; private set; } = int.MaxValue;

    /// <summary>When the last part came, in seconds.</summary>
    public double LastArrival { get; private set; }

    /// <summary>The number of parts that it holds.</summary>
    public int Parts => _parts.Count;

    /// <summary>True once it is used or dropped. It stays for a while, so that its further parts start no new burst.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The memory that it holds.</summary>
    public long Bytes { get; private set; } = BurstBytes;

    /// <summary>The samples of its longest field.</summary>
    public long Samples => Enumerable.Range(0, packings.Length).Max(SamplesOf);

    /// <summary>True if no number between the lowest and the highest is missing.</summary>
    public bool IsGapless => _highest - Lowest + 1 == _parts.Count;

    /// <summary>Adds a part, unless it has one of this number.</summary>
    public void Add(int number, Reading part, double arrival)
    {
        if (!_parts.TryAdd(number, part))
        {
            return;
        }

        (LastNumber, LastArrival) = (number, arrival);
        (Lowest, _highest) = (Math.Min(Lowest, number), Math.Max(_highest, number));
        Bytes += PartBytes * (1 + (part.Unreadable?.Count ?? 0)) + (sizeof(char) * (part.Label?.Length ?? 0));
        Bytes += part.Packed?.Distinct().Sum(static bytes => bytes?.LongLength ?? 0) ?? 0;
        for (var field = 0; field < packings.Length; field++)
        {
            var samples = part.Values[field]?.LongLength ?? 0;
            _lengths[field] += packings[field] is null ? samples : part.Packed?[field]?.Length ?? 0;
            Bytes += FieldBytes + (sizeof(double) * samples);
        }
    }

    /// <summary>Frees its parts.</summary>
    public void Close()
    {
        _parts.Clear();
        IsClosed = true;
        Bytes = BurstBytes;
    }

    /// <summary>One reading with the first samples of all parts. It has the time of the first part.</summary>
    /// <param name="samples">The samples to keep of each field.</param>
    public Reading Joined(int samples, bool countsDown)
    {
        List<Reading> parts = [.. countsDown ? _parts.Values.Reverse() : _parts.Values];
        var joined = new Reading(packings.Length) { Device = parts[0].Device, Time = parts[0].Time };
        foreach (var part in parts)
        {
            joined.TakeNotesOf(part);
        }

        var longest = Samples;
        for (var field = 0; field < packings.Length; field++)
        {
            if (packings[field] is { } packing && _lengths[field] > 0)
            {
                // Bytes that end within a sample stay as they are, so that they are refused.
                var length = _lengths[field] % packing.FrameBytes == 0 ? (long)samples * packing.FrameBytes : long.MaxValue;
                joined.Pack(field, Concat([.. parts.Select(part => part.Packed?[field]).OfType<byte[]>()], length));
            }
            else if (parts.Select(part => part.Values[field]).OfType<double[]>().ToList() is [_, ..] values)
            {
                // A single value beside the samples, such as a temperature, counts once.
                var isSingle = _lengths[field] < longest && values.TrueForAll(static one => one.Length == 1);
                joined.Values[field] = isSingle
                    ? values.Find(static one => !double.IsNaN(one[0])) ?? values[0]
                    : Concat(values, _lengths[field] == longest ? samples : long.MaxValue);
            }
        }

        return joined;
    }

    private long SamplesOf(int field) => _lengths[field] / (packings[field]?.FrameBytes ?? 1);

    private static T[] Concat<T>(List<T[]> parts, long most)
    {
        var all = new T[Math.Min(most, parts.Sum(static part => part.LongLength))];
        var rest = all.AsSpan();
        foreach (var part in parts)
        {
            var length = Math.Min(part.Length, rest.Length);
            part.AsSpan(0, length).CopyTo(rest);
            rest = rest[length..];
        }

        return all;
    }
}
