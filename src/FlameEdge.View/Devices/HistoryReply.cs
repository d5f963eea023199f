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
    /// <summary>The periods that people have labelled.</summary>
    public IReadOnlyList<LiveLabel> Labels { get; init; } = [];

    /// <summary>Combines the windows of an agent's response.</summary>
    public static HistoryReply Of(IReadOnlyList<LiveWindow> windows, DateTimeOffset from, DateTimeOffset to)
    {
        if (windows is not [var first, ..])
        {
            return new(from, to, [], [], [], []);
        }

        HistorySignal[] signals = [.. first.Values.Keys.Select(name => HistorySignal.Of(name, windows))];
        return new(from, to, [.. windows.Select(static window => window.Time)], signals, first.States, first.Classes)
        {
            Labels = first.Labels,
        };
    }
}

/// <summary>A value over time.</summary>
/// <param name="Name">Its name, such as <c>vibration.x std</c>.</param>
/// <param name="Usual">Its usual range; null while that is not known.</param>
/// <param name="Values">One value for each time; null if it is missing.</param>
internal sealed record HistorySignal(string Name, IReadOnlyList<double>? Usual, IReadOnlyList<double> Values)
{
    /// <summary>Collects the value with this name from every window.</summary>
    public static HistorySignal Of(string name, IReadOnlyList<LiveWindow> windows) =>
        new(
            name,
            windows[0].Usual.TryGetValue(name, out var usual) ? [usual.Low, usual.High] : null,
            [.. windows.Select(window => window.Values[name])]
        );
}
