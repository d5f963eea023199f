using System.Net;
using System.Security.Cryptography.X509Certificates;
using MQTTnet.Adapter;
using MQTTnet.Formatter;
using MQTTnet.Packets;

namespace FlameEdge.Mqtt;

/// <summary>Wraps a client's connection to the embedded broker, and assigns a client id if the client sends none.</summary>
internal sealed class GuestChannel(IMqttChannelAdapter client) : IMqttChannelAdapter
{
    public long BytesReceived => client.BytesReceived;

    public long BytesSent => client.BytesSent;

    public X509Certificate2? ClientCertificate => client.ClientCertificate;

    public EndPoint? RemoteEndPoint => client.RemoteEndPoint;

    public EndPoint? LocalEndPoint => client.LocalEndPoint;

    public bool IsSecureConnection => client.IsSecureConnection;

    public MqttPacketFormatterAdapter PacketFormatterAdapter => client.PacketFormatterAdapter;

    public Task ConnectAsync(CancellationToken cancellationToken) => client.ConnectAsync(cancellationToken);

    public Task DisconnectAsync(CancellationToken cancellationToken) => client.DisconnectAsync(cancellationToken);

    public async Task<MqttPacket?> ReceivePacketAsync(CancellationToken cancellationToken)
    {
        var packet = await client.ReceivePacketAsync(cancellationToken);

        // The standard allows an empty client id only for clean sessions. In MQTT 5, the broker must return the assigned id, which the
        // library does.
        if (
            packet is MqttConnectPacket { ClientId: null or "", CleanSession: true } guest
            && PacketFormatterAdapter.ProtocolVersion != MqttProtocolVersion.V500
        )
        {
            guest.ClientId = GuestListener.NewName();
        }

        return packet;
    }

    public void ResetStatistics() => client.ResetStatistics();

    public Task SendPacketAsync(MqttPacket packet, CancellationToken cancellationToken) =>
        client.SendPacketAsync(packet, cancellationToken);

    public void Dispose() => client.Dispose();
}
