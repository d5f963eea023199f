using System.Net.Sockets;
using System.Net.WebSockets;
using MQTTnet.Exceptions;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Separates errors of the network and the broker from bugs in this program.</summary>
internal static class ConnectionTrouble
{
    /// <summary>True if the network or the broker caused the error.</summary>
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
                or ObjectDisposedException
                or InvalidOperationException;
}
