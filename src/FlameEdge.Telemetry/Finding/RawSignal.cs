using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Signals;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The fields of a group of senders that hold a raw signal, such as a vibration.</summary>
/// <param name="Fields">The fields. Each has the same number of samples in a message.</param>
/// <param name="Samples">The samples of a field in one message.</param>
/// <param name="IsUneven">True if this number varies.</param>
/// <param name="Pause">The mean seconds between two messages of a device; null if too few arrived.</param>
/// <param name="Rates">The different sample rates that the senders name, in Hz, with null for those that name none.</param>
internal sealed record RawSignal(List<string> Fields, int Samples, bool IsUneven, double? Pause, List<double?> Rates)
{
    // Few tables are this long.
    private const int SureSamples = 256;

    // Arrays that are too short for a spectrum must be parts of a stream. Slower ones would take minutes to fill a window.
    private const double LeastSamplesASecond = 7;

    /// <summary>The fewest samples that a field had in a message.</summary>
    public int Fewest { get; init; } = Samples;

    /// <summary>True if each sample is an object or a line of its own.</summary>
    public bool IsOfReadings { get; init; }

    /// <summary>How the parts of a burst are joined; null if it comes in one message. The samples are those of all parts.</summary>
    public TelemetryBurst? Parts { get; init; }

    /// <summary>The value of <c>bins</c> if the fields hold a spectrum; null if they hold samples.</summary>
    public string? Bins { get; init; }

    /// <summary>The value of <c>accelerationUnit</c>; null if the unit is not known.</summary>
    public string? Unit { get; init; }

    /// <summary>The value of <c>bearingOrders</c>; null if the senders name no orders.</summary>
    public List<string>? Orders { get; init; }

    /// <summary>Samples a second, if all senders name the same. The pace of messages is no measure, because they may be bursts.</summary>
    public double? RateHz =>
        Rates is [var only] ? only
        : !Rates.Contains(null) && Rates.Max() < SignalNames.SameRate * Rates.Min() ? SignalNames.Rounded(Rates.Average() ?? 0)
        : null;

    /// <summary>Finds the spectra that the senders have computed themselves; null if they have none.</summary>
    public static RawSignal? SpectrumOf(List<SensorSource> sources)
    {
        var found = (
            from source in sources
            from trace in source.Fields
            let bins = trace.Samples >= WindowSpec.MinForSpectra ? SignalNames.BinsOf(trace) : null
            where bins is not null
            select (Source: source, Trace: trace, Bins: bins)
        ).ToList();
        if (found is not [var first, ..])
        {
            return null;
        }

        var count = first.Trace.Samples;
        var alike = found.FindAll(one => one.Trace.Samples == count && one.Bins == first.Bins);
        return new(
            NamesOf(alike.Select(static one => one.Trace)),
            count,
            IsUneven: false,
            PauseOf(first.Source),
            [.. alike.Select(one => one.Source.Numbers.Max(field => SignalNames.RateOfBins(field, count)) ?? RateOf(one.Source)).Distinct()]
        )
        {
            Bins = first.Bins,
            Parts = first.Source.Parts,
        };
    }

    /// <summary>Finds the signal; null if the senders have none.</summary>
    public static RawSignal? Of(List<SensorSource> sources)
    {
        var found = (
            from source in sources
            let rate = RateOf(source)
            from trace in source.Fields
            let samples = trace.Samples > 0 ? trace.Samples : source.ReadingsInMessage
            where samples > 1 && !SignalNames.IsTable(trace.Name) && SignalNames.BinsOf(trace) is null && !SignalNames.IsLayout(trace)
            select (Source: source, Trace: trace, Samples: samples, Rate: rate)
        ).ToList();
        var sure = found.FindAll(static one => IsSignal(one.Source, one.Trace, one.Rate is not null));
        if (sure.Count == 0)
        {
            return null;
        }

        // An array of the same length is a further channel, such as the axis that gravity keeps above zero.
        var first = sure.MaxBy(static one => one.Samples);
        var lengths = sure.GroupBy(static one => one.Source)
            .ToDictionary(static all => all.Key, static all => all.Max(static one => one.Samples));
        var channels = found.FindAll(one =>
            one.Samples == lengths.GetValueOrDefault(one.Source) && (one.Trace.Samples > 0 || SignalNames.IsVibration(one.Trace.Name))
        );
        return new(
            NamesOf(channels.Select(static one => one.Trace)),
            first.Samples,
            channels.Exists(one => one.Trace.IsUneven || one.Samples != first.Samples),
            PauseOf(first.Source),
            [.. channels.Select(static one => one.Rate).Distinct()]
        )
        {
            // The search may have kept too few messages of a sender to see that they are parts.
            Fewest = channels
                .Where(one => (one.Source.Parts is null) == (first.Source.Parts is null))
                .Min(static one => one.Trace.Samples > 0 ? one.Trace.FewestSamples : one.Samples),
            Unit = VibrationFacts.UnitOf(channels.Select(static one => (one.Source, one.Trace))),
            Orders = VibrationFacts.OrdersOf(sources),
            IsOfReadings = first.Trace.Samples == 0,
            Parts = first.Source.Parts,
        };
    }

    private static List<string> NamesOf(IEnumerable<FieldTrace> traces) =>
        [.. traces.Select(static trace => trace.Name).Distinct(StringComparer.Ordinal).Take(TelemetryChecks.MaximumFields)];

    private static bool IsSignal(SensorSource source, FieldTrace field, bool hasRate)
    {
        var isNamed = SignalNames.IsVibration(field.Name);
        return field.Samples switch
        {
            >= WindowSpec.MinForSpectra when source.Parts is not null || source.Decode.ContainsKey(field.Name) => true,
            0 => isNamed && source.ReadingsInMessage >= WindowSpec.MinForSpectra,
            <= JsonValues.MaxPlaces => false,
            < WindowSpec.MinForSpectra => (isNamed || hasRate) && field.Samples / PauseOf(source) >= LeastSamplesASecond,
            < SureSamples => isNamed || hasRate || field.CrossesZero,
            _ => true,
        };
    }

    private static double? RateOf(SensorSource source) =>
        source.Numbers.Select(SignalNames.RateOf).OfType<double>().Distinct().ToList() is [var only] ? only : null;

    private static double? PauseOf(SensorSource source) =>
        source.Topics.Min(static topic => topic.MeanPause) * Math.Max(1, source.Devices.Count);
}
