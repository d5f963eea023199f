using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Authentication;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using MQTTnet.Exceptions;

namespace FlameEdge.Mqtt;

/// <summary>Builds one-line errors that explain why a broker cannot be used.</summary>
internal static class ConnectFault
{
    /// <summary>Returns an error that names the rejected certificate and the remedy; null if the failure has another cause.</summary>
    public static CredentialsException? OfTrust(Exception exception, ConnectAttempt attempt, MqttOptions options)
    {
        if (attempt.Trust?.Refusal is { } refusal)
        {
            return new CredentialsException($"the broker at {options.Host}:{options.Port} is not trusted: {refusal}", exception);
        }

        // In TLS 1.3, the broker checks the client's certificate after the client has finished its handshake. The connection may close
        // before the broker's alert arrives.
        var cause = Innermost(exception);
        var hasAlert = cause.Message.Contains(" alert ", StringComparison.Ordinal);
        var isCutOff =
            cause is SocketException or WebSocketException or IOException
            || exception is MqttCommunicationException and not MqttCommunicationTimedOutException;
        if (attempt.Trust is not { HasAccepted: true } || !(hasAlert || isCutOff) || WebRefusal.Of(exception) is not null)
        {
            return exception is AuthenticationException ? InHandshake(exception, options) : null;
        }

        var alert = hasAlert ? cause.Message[(cause.Message.LastIndexOf(':') + 1)..] : null;
        return new CredentialsException(AfterHandshake(alert, options), exception) { IsCertain = hasAlert };
    }

    /// <summary>Explains a connection that the broker has ended after the TLS handshake.</summary>
    /// <param name="alert">The broker's TLS alert; null if none has arrived.</param>
    public static string AfterHandshake(string? alert, MqttOptions options)
    {
        const string Ended = "ended the connection after the TLS handshake";
        var broker = $"the broker at {options.Host}:{options.Port}";
        var (fault, remedy) = options.CertificateFile is { } file
            ? ($"refuses the certificate {file}", "have one issued by an authority it trusts")
            : ("asks for a certificate", "give this agent one with its key");
        return alert is null && options.IsCluster
            ? $"{broker} {Ended}, as a cluster does just after the loss of a node; if this lasts, check whether it {fault}"
            : $"{broker} {fault} ({alert ?? $"it {Ended}"}); {remedy}";
    }

    /// <summary>The error for a broker that was not reached within the start timeout.</summary>
    /// <param name="isListening">True if its port is open, so that address and firewall are right.</param>
    public static ChannelException Unreachable(Exception cause, MqttOptions options, bool isListening = false)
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

        // A reset can overtake the alert of a broker that refuses the handshake.
        var isReset = options.IsTls && Innermost(cause) is SocketException { SocketErrorCode: SocketError.ConnectionReset };
        var addresses = string.Join(" or ", options.Brokers.Addresses.Select(BrokerAddress.NameOf));
        return new ChannelException(
            $"cannot reach the broker at {addresses} within {options.StartTimeout.TotalSeconds:0.#} s ({ReasonOf(cause)}); "
                + (
                    isListening ? "its port is open, so check that an MQTT broker listens there, and that neither machine is overloaded"
                    : isReset ? HandshakeAdvice(options)
                    : "check that it runs, its address and the firewall"
                ),
            cause
        )
        {
            Fault = ChannelFault.BrokerUnreachable,
        };
    }

    /// <summary>Why an attempt to connect has failed, in a few words.</summary>
    public static string ReasonOf(Exception cause) => IsSilence(cause) ? "no answer" : Innermost(cause).Message.TrimEnd('.');

    /// <summary>True if an attempt has failed over a login or a certificate, so that the next one will probably fail too.</summary>
    public static bool IsRefusal(Exception? cause, MqttOptions options) =>
        cause switch
        {
            MqttRefusedException refusal => !refusal.IsTemporary,

            // A cluster that has just lost a node also ends connections after the handshake.
            CredentialsException mistrust => mistrust.IsOfHandshake && (mistrust.IsCertain || !options.IsCluster),
            _ => WebRefusal.IsOfLogin(cause),
        };

    /// <summary>True if an attempt has run out of time.</summary>
    public static bool IsSilence(Exception cause) =>
        cause is TimeoutException or OperationCanceledException or MqttCommunicationTimedOutException
        || cause.InnerException is MqttCommunicationTimedOutException;

    /// <summary>The error for a broker that refused the connection. Waiting does not help.</summary>
    public static ChannelException Refused(Exception cause, string clientId, MqttOptions options) =>
        new(
            cause is CredentialsException
                ? cause.Message
                : $"the broker at {options.Host}:{options.Port} refuses client {clientId} ({cause.Message}); "
                    + (
                        cause is MqttRefusedException refusal && (refusal.IsTemporary || refusal.IsTooLarge || refusal.LacksRetain)
                            ? refusal.Remedy
                            : "check user, password and access rights"
                    ),
            cause
        )
        {
            Fault = ChannelFault.BrokerUnreachable,
        };

    // In TLS 1.2, which Windows 10 uses, a broker refuses a client within the handshake. Its alert seldom names the cause.
    private static CredentialsException InHandshake(Exception exception, MqttOptions options) =>
        new(
            $"the TLS handshake with the broker at {options.Host}:{options.Port} has failed ({ReasonOf(exception)}); "
                + HandshakeAdvice(options),
            exception
        )
        {
            IsCertain = false,
        };

    private static string HandshakeAdvice(MqttOptions options) =>
        $"check whether it {(options.CertificateFile is { } file ? $"trusts the certificate {file}" : "asks for a certificate")}, "
        + "and whether this port has a TLS version that this system knows";

    private static Exception Innermost(Exception exception)
    {
        while (exception.InnerException is not null)
        {
            exception = exception.InnerException;
        }

        return exception;
    }
}
