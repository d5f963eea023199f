using System.Text.Json.Serialization;
using FlameEdge.Live;

namespace FlameEdge.View.Devices;

/// <summary>
/// A device's history as the page receives it. It has one list per value, which is a tenth the size of one object per window.
/// </summary>
/// <param name="From">The start of the requested period.</param>
/// <param name="To">The end of the requested period.</param>
/// <param name="Times">When the windows were complete, the oldest first.</param>
/// <param name="Signals">The values of the windows, with one list for each name.</param>
/// <param name="States">The device's states. Each lasts until the next one.</param>
/// <param name="Classes">The classes that people can choose.</param>
internal sealed record HistoryReply(
    DateTimeOffset From,
    DateTimeOffset To,
    IReadOnlyList<DateTimeOffset> Times,
    IReadOnlyList<HistorySignal> Signals,
    IReadOnlyList<LiveEarlierState> States,
    IReadOnlyList<string> Classes
)
{
    /// <summary>The changes of the states that the device sends, such as doors.</summary>
    public IReadOnlyList<LiveStateChange> Changes { get; init; } = [];

    /// <summary>The periods that people have labelled.</summary>
    public IReadOnlyList<LiveLabel> Labels { get; init; } = [];

    /// <summary>The false alarms that the device remembers.</summary>
    public IReadOnlyList<LiveFalseAlarm> FalseAlarms { get; init; } = [];

    /// <summary>The mode at each time, such as <c>RUN</c>; empty if the device has none.</summary>
    public IReadOnlyList<string?> Modes { get; init; } = [];

    /// <summary>The hours that each value is the mean of; null for single windows.</summary>
    public int? Hours { get; init; }

    /// <summary>For how many days the agent stores hourly figures; null if that is not known.</summary>
    public int? Days { get; init; }

    /// <summary>The names and units of the fields, by field.</summary>
    public IReadOnlyDictionary<string, LiveField>? Shown { get; init; }

    /// <summary>Combines the windows of an agent's response.</summary>
    /// <param name="common">What the windows would share. A device that sends only states has none.</param>
    public static HistoryReply Of(IReadOnlyList<LiveWindow> windows, DateTimeOffset from, DateTimeOffset to, LiveWindow? common = null)
    {
        if ((windows is [var oldest, ..] ? oldest : common) is not { } first)
        {
            return new(from, to, [], [], [], []);
        }

        HistorySignal[] signals = [.. first.Values.Keys.Select(name => HistorySignal.Of(name, windows))];
        return new(from, to, [.. windows.Select(static window => window.Time)], signals, first.States, first.Classes)
        {
            Changes = first.Changes,
            Labels = first.Labels,
            FalseAlarms = first.FalseAlarms,
            Modes = windows.Any(static window => window.Mode is not null) ? [.. windows.Select(static window => window.Mode)] : [],
            Hours = first.Hours,
            Days = first.Days,
            Shown = first.Shown,
        };
    }
}

/// <summary>A value over time.</summary>
/// <param name="Name">Its name, such as <c>vibration.x std</c>.</param>
/// <param name="Usual">Its usual range in the device's present mode; null while that is not known.</param>
/// <param name="Values">One value for each time; null if it is missing.</param>
internal sealed record HistorySignal(string Name, IReadOnlyList<double>? Usual, IReadOnlyList<double> Values)
{
    /// <summary>The range that was usual at each time; null if the agent reports none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<IReadOnlyList<double>?>? Bands { get; init; }

    /// <summary>The lowest and the highest behind each mean; null for single windows.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<IReadOnlyList<double>?>? Extremes { get; init; }

    /// <summary>Collects the value with this name from every window.</summary>
    public static HistorySignal Of(string name, IReadOnlyList<LiveWindow> windows) =>
        new(
            name,
            windows[0].Usual.TryGetValue(name, out var usual) ? [usual.Low, usual.High] : null,
            [.. windows.Select(window => window.Values[name])]
        )
        {
            Bands = PairsOf(name, [.. windows.Select(static window => window.UsualThen)]),
            Extremes = PairsOf(name, [.. windows.Select(static window => window.Extremes)]),
        };

    private static List<IReadOnlyList<double>?>? PairsOf(string name, List<IReadOnlyDictionary<string, (double Low, double High)>?> all) =>
        all.TrueForAll(static ranges => ranges is null)
            ? null
            : all.ConvertAll<IReadOnlyList<double>?>(ranges =>
                ranges is not null && ranges.TryGetValue(name, out var range) ? [range.Low, range.High] : null
            );
}
