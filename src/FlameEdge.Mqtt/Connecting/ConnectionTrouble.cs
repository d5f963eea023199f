using System.Net.Sockets;
using System.Net.WebSockets;
using MQTTnet.Exceptions;
using Polly.Timeout;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Tells the network's and the broker's errors from ours.</summary>
internal static class ConnectionTrouble
{
    /// <summary>Whether an error is the network's or the broker's, rather than ours.</summary>
    public static bool Is(Exception exception) =>
        exception
            is MqttRefusedException
                or CredentialsException
                or MqttCommunicationException
                or MqttProtocolViolationException
                or MqttClientNotConnectedException
                or SocketException
                or WebSocketException
                or IOException
                or OperationCanceledException
                or TimeoutException
                or TimeoutRejectedException
                or ObjectDisposedException
                or InvalidOperationException;
}
