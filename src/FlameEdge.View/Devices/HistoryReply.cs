using FlameEdge.Live;

namespace FlameEdge.View.Devices;

/// <summary>A device's last hours as the page gets them: a list for each value, not an object for each window, which is a tenth as long.</summary>
/// <param name="From">Begin of the time that was asked for.</param>
/// <param name="To">Its end: now.</param>
/// <param name="Times">When the windows were complete, the oldest first.</param>
/// <param name="Signals">Their values.</param>
/// <param name="States">What the device showed, each until the next one.</param>
/// <param name="Classes">What people can name it.</param>
internal sealed record HistoryReply(
    DateTimeOffset From,
    DateTimeOffset To,
    IReadOnlyList<DateTimeOffset> Times,
    IReadOnlyList<HistorySignal> Signals,
    IReadOnlyList<LiveEarlierState> States,
    IReadOnlyList<string> Classes
)
{
    /// <summary>The times that people have given a class.</summary>
    public IReadOnlyList<LiveLabel> Labels { get; init; } = [];

    /// <summary>Puts the windows of an answer together.</summary>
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
/// <param name="Values">One for each time; null where it is missing.</param>
internal sealed record HistorySignal(string Name, IReadOnlyList<double>? Usual, IReadOnlyList<double> Values)
{
    /// <summary>One value of all windows.</summary>
    public static HistorySignal Of(string name, IReadOnlyList<LiveWindow> windows) =>
        new(
            name,
            windows[0].Usual.TryGetValue(name, out var usual) ? [usual.Low, usual.High] : null,
            [.. windows.Select(window => window.Values[name])]
        );
}
