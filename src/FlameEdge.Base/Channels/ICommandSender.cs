namespace FlameEdge.Channels;

/// <summary>A topic feed that can also send commands to devices.</summary>
internal interface ICommandSender
{
    /// <summary>Sends once, with QoS 0 and not retained. Only the device's answer shows that the command has arrived.</summary>
    Task SendAsync(string topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken);
}
