using System.Net.Sockets;
using MQTTnet;
using MQTTnet.Exceptions;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Why a connection ended.</summary>
/// <param name="Kind">The kind of cause.</param>
/// <param name="Reason">The cause as text for people.</param>
internal sealed record ConnectionEnd(LossKind Kind, string Reason)
{
    /// <summary>Derives the cause from the client library's event.</summary>
    public static ConnectionEnd Of(MqttClientDisconnectedEventArgs ended) =>
        ended switch
        {
            { Reason: MqttClientDisconnectReason.SessionTakenOver } => new(
                LossKind.NameTaken,
                "another client connected with the same name"
            ),
            { Exception: { } exception } => Of(exception),
            { Reason: MqttClientDisconnectReason.NormalDisconnection or MqttClientDisconnectReason.UnspecifiedError } => new(
                LossKind.Broker,
                "the broker closed it"
            ),
            _ => new(LossKind.Broker, $"the broker closed it: {ended.Reason}"),
        };

    /// <summary>Derives the cause from an exception.</summary>
    public static ConnectionEnd Of(Exception exception)
    {
        var cause = exception;
        while (cause is not SocketException && cause.InnerException is { } inner)
        {
            cause = inner;
        }

        return cause switch
        {
            // A broker that is killed resets its connections.
            SocketException { SocketErrorCode: SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.Shutdown } =>
                new(LossKind.Broker, "the broker closed it"),
            SocketException => new(LossKind.Line, cause.Message.TrimEnd('.')),
            MqttProtocolViolationException => new(LossKind.Broker, cause.Message.TrimEnd('.')),
            _ => new(LossKind.Line, cause.Message.TrimEnd('.')),
        };
    }
}
