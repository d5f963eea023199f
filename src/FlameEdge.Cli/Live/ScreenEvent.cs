using FlameEdge.Client.Devices;

namespace FlameEdge.Cli.Live;

/// <summary>An event that changes the screen. An empty event is a timer tick.</summary>
internal sealed record ScreenEvent
{
    /// <summary>The latest states of the devices that changed.</summary>
    public IReadOnlyCollection<DeviceReading>? Changed { get; init; }

    /// <summary>A key that was pressed.</summary>
    public ConsoleKeyInfo? Key { get; init; }

    /// <summary>The result of a request.</summary>
    public string? Notice { get; init; }
}
