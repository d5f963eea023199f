using System.Net;
using System.Security.Cryptography.X509Certificates;
using MQTTnet.Adapter;
using MQTTnet.Formatter;
using MQTTnet.Packets;

namespace FlameEdge.Mqtt;

/// <summary>Wraps a client's connection to the embedded broker, and assigns a client id if the client sends none.</summary>
/// <remarks>The broker asks for a client's next packet when it has handled the last one. A packet keeps its turn until then.</remarks>
internal sealed class GuestChannel(IMqttChannelAdapter client, RetainedTurns turns) : IMqttChannelAdapter
{
    // A turn takes microseconds. If one never ends, the broker goes on without the order.
    private static readonly TimeSpan s_longestTurn = TimeSpan.FromSeconds(10);

    private RetainedTurns.Turn? _turn;

    public long BytesReceived => client.BytesReceived;

    public long BytesSent => client.BytesSent;

    public X509Certificate2? ClientCertificate => client.ClientCertificate;

    public EndPoint? RemoteEndPoint => client.RemoteEndPoint;

    public EndPoint? LocalEndPoint => client.LocalEndPoint;

    public bool IsSecureConnection => client.IsSecureConnection;

    public MqttPacketFormatterAdapter PacketFormatterAdapter => client.PacketFormatterAdapter;

    public Task ConnectAsync(CancellationToken cancellationToken) => client.ConnectAsync(cancellationToken);

    public Task DisconnectAsync(CancellationToken cancellationToken)
    {
        LeaveTurn();
        return client.DisconnectAsync(cancellationToken);
    }

    public async Task<MqttPacket?> ReceivePacketAsync(CancellationToken cancellationToken)
    {
        LeaveTurn();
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

        if (packet is MqttSubscribePacket or MqttPublishPacket { Retain: true })
        {
            var turn = turns.Join(packet is MqttSubscribePacket);
            Volatile.Write(ref _turn, turn);
            await turn
                .Begun.Task.WaitAsync(s_longestTurn, TimeProvider.System, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return packet;
    }

    public void ResetStatistics() => client.ResetStatistics();

    public Task SendPacketAsync(MqttPacket packet, CancellationToken cancellationToken)
    {
        // The broker waits for this send while it handles a refused packet, and the client may not read.
        if (packet is MqttDisconnectPacket)
        {
            LeaveTurn();
        }

        return client.SendPacketAsync(packet, cancellationToken);
    }

    /// <summary>Ends the turn of the last packet, if it has one.</summary>
    public void LeaveTurn()
    {
        if (Interlocked.Exchange(ref _turn, null) is { } turn)
        {
            turns.Leave(turn);
        }
    }

    public void Dispose() => client.Dispose();
}
