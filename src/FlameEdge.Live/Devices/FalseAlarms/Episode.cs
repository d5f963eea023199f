using System.Globalization;
using System.Text.Json.Serialization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.FalseAlarms;

/// <summary>A time in which a check of one device was on without a break.</summary>
/// <param name="From">The window at which the first check went on.</param>
/// <param name="To">The last window that was unusual.</param>
/// <param name="Peaks">The largest excursion of each value and side.</param>
internal sealed record Episode(DateTimeOffset From, DateTimeOffset To, Excursion[] Peaks)
{
    // An episode with more values is not covered, because the further ones are not remembered.
    private const int MaxPeaks = 24;
    private const int TimesAsLong = 3;

    /// <summary>True if it still went on at its answer. Its level has become usual, so the same step again is a new change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLevel { get; init; }

    /// <summary>The id by which people take back its answer.</summary>
    [JsonIgnore]
    public string Id => string.Create(CultureInfo.InvariantCulture, $"f{From.ToUnixTimeSeconds()}");

    /// <summary>The longest episode that it covers, once people have called it a false alarm.</summary>
    [JsonIgnore]
    public TimeSpan Longest => TimeSpan.FromHours(1) + (TimesAsLong * (To - From));

    /// <summary>A copy with the excursions of a further window.</summary>
    public Episode With(IReadOnlyList<Excursion> found, DateTimeOffset time)
    {
        var peaks = Peaks
            .Concat(found)
            .GroupBy(static one => (one.Value, one.Side), static (_, alike) => alike.MaxBy(static one => one.Size));
        return found.Count == 0 ? this : new(From, time, [.. peaks.OfType<Excursion>().Take(MaxPeaks)]);
    }

    /// <summary>True if an answer is about a part of its time.</summary>
    public bool Overlaps(GivenAnswer answer) => answer.From <= To && answer.To >= From;

    /// <summary>The part that an answer is about. A peak outside its time may be a fault.</summary>
    public Episode Within(GivenAnswer answer) =>
        new(
            From > answer.From ? From : answer.From,
            To < answer.To ? To : answer.To,
            Array.FindAll(Peaks, peak => peak.Time >= answer.From && peak.Time <= answer.To)
        );

    /// <summary>True if one of its peaks covers the excursion.</summary>
    public bool Covers(Excursion excursion) => Array.Exists(Peaks, peak => peak.Covers(excursion) && (!IsLevel || peak.Reaches(excursion)));
}
