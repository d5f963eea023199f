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

    /// <summary>Samples a second, if all senders name the same. The pace of messages is no measure, because they may be bursts.</summary>
    public double? RateHz => Rates is [var only] ? only : null;

    /// <summary>Finds the signal; null if the senders have none.</summary>
    public static RawSignal? Of(List<SensorSource> sources)
    {
        var found = (
            from source in sources
            let rate = RateOf(source)
            from trace in source.Fields
            let samples = trace.Samples > 0 ? trace.Samples : source.ReadingsInMessage
            where samples > 1 && !SignalNames.IsTable(trace.Name)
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
            [.. channels.Select(static one => one.Trace.Name).Distinct(StringComparer.Ordinal).Take(TelemetryChecks.MaximumFields)],
            first.Samples,
            channels.Exists(one => one.Trace.IsUneven || one.Trace.Samples != first.Samples),
            PauseOf(first.Source),
            [.. channels.Select(static one => one.Rate).Distinct()]
        );
    }

    private static bool IsSignal(SensorSource source, FieldTrace field, bool hasRate)
    {
        var isNamed = SignalNames.IsVibration(field.Name);
        return field.Samples switch
        {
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
