using System.Net;
using System.Security.Cryptography.X509Certificates;
using MQTTnet.Adapter;
using MQTTnet.Formatter;
using MQTTnet.Packets;

namespace FlameEdge.Mqtt;

/// <summary>A client's connection to the embedded broker. It is as the server library made it, but for the name of a guest.</summary>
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

        // The standard lets only sessions that end with the connection go without a name. In MQTT 5 the broker must also return it, which the library does.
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
