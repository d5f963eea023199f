using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sensors;
using MQTTnet;
using MQTTnet.Adapter;
using MQTTnet.Channel;
using MQTTnet.Diagnostics.Logger;
using MQTTnet.Formatter;
using MQTTnet.Implementations;
using MQTTnet.Packets;

namespace FlameEdge.Mqtt;

/// <summary>Gives the client library a <see cref="WireAdapter"/> for its connection.</summary>
/// <param name="received">Called with every message.</param>
/// <param name="skipped">Called with topic and bytes of a message that is too large to accept.</param>
/// <param name="watch">Monitors the sent and received packets.</param>
internal sealed class WireAdapterFactory(Action<MqttApplicationMessage> received, Action<string, int> skipped, ConnectionWatch watch)
    : IMqttClientAdapterFactory
{
    // The library's own initial and maximum buffer sizes.
    private const int WriterBytes = 4096;
    private const int WriterBytesAtMost = 65_535;

    // The library owns the adapter.
    private Func<MqttPacket, CancellationToken, Task>? _send;
    private Func<CancellationToken, ValueTask>? _acknowledge;

    /// <inheritdoc cref="ConnectAttempt.OpenTimeout"/>
    public TimeSpan? OpenTimeout { get; set; }

    /// <inheritdoc cref="WireAdapter.Receipts"/>
    public PacketReceipts? Receipts { get; set; }

    public IMqttChannelAdapter CreateClientAdapter(MqttClientOptions options, MqttPacketInspector packetInspector, IMqttNetLogger logger)
    {
        IMqttChannel channel = options.ChannelOptions is MqttClientWebSocketOptions address
            ? new MqttWebSocketChannel(address)
            : new MqttTcpChannel(options);
        var formatter = new MqttPacketFormatterAdapter(options.ProtocolVersion, new MqttBufferWriter(WriterBytes, WriterBytesAtMost));
        var adapter = new WireAdapter(channel, formatter, received, skipped, watch)
        {
            OpenTimeout = OpenTimeout ?? Timeout.InfiniteTimeSpan,
            Receipts = Receipts,
        };
        _send = adapter.SendPacketAsync;
        _acknowledge = adapter.AcknowledgeAsync;
        return adapter;
    }

    /// <summary>Sends a packet directly, bypassing the client library.</summary>
    public Task SendAsync(MqttPacket packet, CancellationToken cancellationToken) =>
        _send?.Invoke(packet, cancellationToken) ?? Task.CompletedTask;

    /// <inheritdoc cref="WireAdapter.AcknowledgeAsync"/>
    public Task AcknowledgeAsync(CancellationToken cancellationToken) =>
        _acknowledge?.Invoke(cancellationToken).AsTask() ?? Task.CompletedTask;
}
