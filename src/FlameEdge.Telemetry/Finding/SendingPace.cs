using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>How often the devices of a dataset send. The window and the silence timeout are derived from it.</summary>
/// <param name="Pause">The usual seconds between two readings of a device; null if too few readings arrived.</param>
/// <param name="SteadyPause">The pause of the slowest device if all send steadily; else null.</param>
/// <param name="Samples">Samples in a reading.</param>
internal sealed record SendingPace(double? Pause, double? SteadyPause, int Samples)
{
    // One message a second, with room for a sender that is a little late.
    private const double FastSeconds = 1.1;
    private const double WindowSeconds = 2;
    private const int MinSamples = 4;
    private const int SilentPauses = 10;
    private const int Intervals = 3;
    private const int MinuteSeconds = 60;

    // A steady sender's pauses are at most this multiple of its usual pause. The network adds its own delay.
    private const double Spread = 2;
    private const double DelaySeconds = 0.5;

    // When pauses are measured by the sender's timestamps, a steady sender may also have lost a few messages.
    private const double GapShare = 0.1;

    /// <summary>Measures the pace.</summary>
    /// <param name="topics">The topics that were read; at least one.</param>
    /// <param name="now">Seconds since the survey's start.</param>
    public static SendingPace Of(IReadOnlyList<TopicTrial> topics, double now)
    {
        // A device with a topic for each field has a sample as often as its fastest topic sends.
        var devices = topics
            .SelectMany(static topic =>
                topic
                    .Readings.Where(static reading => !reading.Message.IsRetained)
                    .GroupBy(static reading => reading.Device, StringComparer.Ordinal)
            )
            .GroupBy(static readings => readings.Key, readings => OfSeries([.. readings], now), StringComparer.Ordinal)
            .Select(static series => series.MinBy(static one => one.Pause ?? double.MaxValue))
            .ToList();
        var pauses = devices.Select(static device => device.Pause).OfType<double>().ToList();
        var isSteady = devices.Count > 0 && devices.TrueForAll(static device => device.IsSteady);
        var samples = Median([.. topics.Select(static topic => (double)topic.Readings[^1].Samples)]);
        return new(pauses.Count == 0 ? null : Rounded(Median(pauses), 2), isSteady ? Rounded(pauses.Max(), 2) : null, (int)samples);
    }

    /// <summary>The value of <c>firstSilentAfter</c>; null for the default.</summary>
    /// <param name="interval">A profile's longest pause, in seconds. Such a device sends faster while its values change.</param>
    public string? SilentAfter(double interval) =>
        SteadyPause is { } pause && pause <= TimeSpan.SecondsPerDay
            ? Durations.Text(
                TimeSpan.FromSeconds(Math.Round(Math.Max(SilentPauses * pause, Math.Max(MinuteSeconds, Intervals * interval))))
            )
            : null;

    /// <summary>
    /// The keys <c>window</c> and <c>features</c>. The length is rounded, so gateways that measure slightly different rates agree.
    /// </summary>
    public (string Key, JsonNode? Value)[] Window()
    {
        var inWindow = Pause is { } pause and <= FastSeconds ? Math.Max(MinSamples, Rounded(WindowSeconds / pause, 1) * Samples) : 1;
        var samples = (int)Math.Clamp(inWindow, Samples, WindowChecks.MaximumSamples);
        JsonArray features = samples > 1 ? new("mean", "std") : new("mean");
        return [("window", new JsonObject { ["samples"] = samples }), ("features", features)];
    }

    private static (double? Pause, bool IsSteady) OfSeries(
        List<(string Device, SurveyedMessage Message, double? Time, int Samples)> readings,
        double now
    )
    {
        // The sensor's own timestamps are correct even in a backlog.
        var steps = Steps(readings.Select(static reading => reading.Time).OfType<double>()).FindAll(static step => step > 0);
        if (steps.Count > 0)
        {
            var usual = Median(steps);
            return (usual, steps.Count > 1 && steps.Count(step => step > Spread * usual) <= GapShare * steps.Count);
        }

        // A short burst of a few messages does not show a rate.
        var arrivals = readings.ConvertAll(static reading => reading.Message.Seconds);
        var span = arrivals[^1] - arrivals[0];
        if (span <= 0 || (span < WindowSeconds && arrivals.Count < TopicSurvey.MaxMessages))
        {
            return (null, false);
        }

        var mean = span / (arrivals.Count - 1);
        var isSteady = Steps(arrivals.Append(now)).Max() <= (Spread * mean) + DelaySeconds;
        return isSteady ? (mean, arrivals.Count > 2) : ((now - arrivals[0]) / arrivals.Count, false);
    }

    private static List<double> Steps(IEnumerable<double> times)
    {
        var all = times.ToList();
        return [.. all.Zip(all.Skip(1), static (before, after) => after - before)];
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    private static double Rounded(double value, int digits) =>
        double.Parse(value.ToString($"G{digits}", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
