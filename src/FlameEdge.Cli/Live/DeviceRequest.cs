using FlameEdge.Channels;
using FlameEdge.Client.Devices;

namespace FlameEdge.Cli.Live;

/// <summary>A user's answer or command for a device's monitor.</summary>
/// <param name="Device">The device.</param>
/// <param name="Kind"><see cref="LiveKind.Answer"/> or <see cref="LiveKind.Command"/>.</param>
/// <param name="Text">The payload to publish.</param>
internal sealed record DeviceRequest(DeviceReading Device, LiveKind Kind, string Text)
{
    /// <summary>The request as it is shown to the user.</summary>
    public string Words { get; init; } = Text;

    /// <summary>The topic to publish to.</summary>
    public LiveTopic Topic => Device.Id.Topic(Kind);
}
