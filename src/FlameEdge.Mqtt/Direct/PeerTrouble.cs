using System.Security.Authentication;
using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Recognizes errors that a peer or the network caused.</summary>
internal static class PeerTrouble
{
    public static bool Is(Exception exception) =>
        exception is AuthenticationException or CryptographicException or PayloadException or ChannelException
        || ConnectionTrouble.Is(exception);

    /// <summary>The text to log for an error. For TLS errors, the inner exception has the detail.</summary>
    public static string Of(Exception exception) =>
        exception switch
        {
            OperationCanceledException or TimeoutException => "no answer in time",
            AuthenticationException { InnerException: { } inner } => inner.Message,
            _ => exception.Message,
        };
}
