using System.Net.Sockets;
using System.Net.WebSockets;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using MQTTnet.Exceptions;
using Polly.Timeout;

namespace FlameEdge.Mqtt;

/// <summary>Says in one line why a broker cannot be used.</summary>
internal static class ConnectFault
{
    /// <summary>Who of the two did not trust the other, and what to do about it; null where it was not a matter of trust.</summary>
    public static CredentialsException? OfTrust(Exception exception, ConnectAttempt attempt, MqttOptions options)
    {
        if (attempt.Trust?.Refusal is { } refusal)
        {
            return new CredentialsException($"the broker at {options.Host}:{options.Port} is not trusted: {refusal}", exception);
        }

        // In TLS 1.3 the broker judges our certificate after our side has finished its handshake. What it says then may be overtaken by the end of the connection.
        var cause = Innermost(exception);
        var isTold = cause.Message.Contains(" alert ", StringComparison.Ordinal);
        var isCutOff =
            cause is SocketException or WebSocketException or IOException
            || exception is MqttCommunicationException and not MqttCommunicationTimedOutException;
        if (attempt.Trust is not { HasAccepted: true } || !(isTold || isCutOff) || WebRefusal.Of(exception) is not null)
        {
            return null;
        }

        var answer =
            isTold ? cause.Message[(cause.Message.LastIndexOf(':') + 1)..]
            : options.IsCluster ? "it ended the connection after the TLS handshake, as a cluster also does just after the loss of a node"
            : "it ended the connection after the TLS handshake";
        return new CredentialsException(
            options.CertificateFile is { } file
                ? $"the broker at {options.Host}:{options.Port} refuses the certificate {file} ({answer}); have one issued by an authority it trusts"
                : $"the broker at {options.Host}:{options.Port} asks for a certificate ({answer}); give this agent one with its key",
            exception
        )
        {
            IsCertain = isTold,
        };
    }

    /// <summary>No connection within the start's bound.</summary>
    public static ChannelException Unreachable(Exception cause, MqttOptions options)
    {
        if (cause is CredentialsException)
        {
            return new ChannelException(cause.Message, cause) { Fault = ChannelFault.BrokerUnreachable };
        }

        if (WebRefusal.Of(cause) is { } refusal)
        {
            return new ChannelException($"cannot reach the broker at {options.Host}:{options.Port}: {refusal}", cause)
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }

        var addresses = string.Join(" or ", options.Brokers.Addresses.Select(BrokerAddress.NameOf));
        return new ChannelException(
            $"cannot reach the broker at {addresses} within {options.StartTimeout.TotalSeconds:0.#} s ({ReasonOf(cause)}); "
                + "check that it runs, its address and the firewall",
            cause
        )
        {
            Fault = ChannelFault.BrokerUnreachable,
        };
    }

    /// <summary>Why an attempt to connect has failed, in a few words.</summary>
    public static string ReasonOf(Exception cause) =>
        cause is TimeoutException or TimeoutRejectedException or OperationCanceledException or MqttCommunicationTimedOutException
        || cause.InnerException is MqttCommunicationTimedOutException
            ? "no answer"
            : Innermost(cause).Message.TrimEnd('.');

    /// <summary>The broker answered and said no: waiting does not cure it.</summary>
    public static ChannelException Refused(Exception cause, string clientId, MqttOptions options) =>
        new(
            cause is CredentialsException
                ? cause.Message
                : $"the broker at {options.Host}:{options.Port} refuses client {clientId} ({cause.Message}); "
                    + (
                        cause is MqttRefusedException refusal && (refusal.IsTemporary || refusal.IsTooLarge)
                            ? refusal.Remedy
                            : "check user, password and access rights"
                    ),
            cause
        )
        {
            Fault = ChannelFault.BrokerUnreachable,
        };

    private static Exception Innermost(Exception exception)
    {
        while (exception.InnerException is not null)
        {
            exception = exception.InnerException;
        }

        return exception;
    }
}
