using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using FlameEdge.Channels.Presence;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Why an agent cannot be reached directly, and what its operator can do.</summary>
/// <param name="Cause">The address and the error.</param>
/// <param name="Remedy">Whole sentences.</param>
internal sealed record Obstacle(string Cause, string Remedy)
{
    private const string Listen = "peer.listen (run: --peer-listen)";

    /// <summary>Describes a failed attempt to connect.</summary>
    /// <param name="address">The address that the agent has announced; null if it does not listen.</param>
    /// <param name="exception">The error of the attempt.</param>
    public static Obstacle Of(PeerAddress? address, Exception exception) =>
        address is null
            ? new(PeerTrouble.Of(exception), $"Correct its {Listen} and peer.ports (run: --peer-ports); its log has the error.")
            : new($"{address.Host}:{address.Port}: {PeerTrouble.Of(exception).TrimEnd('.')}", RemedyFor(address, exception));

    private static string RemedyFor(PeerAddress address, Exception exception)
    {
        if (exception is AuthenticationException or CredentialsException || exception.InnerException is AuthenticationException)
        {
            return "Give both agents valid certificates of the same authority, or neither of them.";
        }

        var isLoopback = IPAddress.TryParse(address.Host, out var host) && IPAddress.IsLoopback(host);
        return exception switch
        {
            SocketException when isLoopback =>
                $"This address works only within one machine: set that agent's {Listen} to its address in the local network.",
            SocketException or OperationCanceledException or TimeoutException =>
                "Choose that agent's ports with peer.ports (run: --peer-ports), and open them in the firewall. "
                    + $"If the address is not in the local network, set its {Listen}.",
            _ => "That agent's log has the reason if it rejects the connection. Check the certificates of both, and its peer.announce.",
        };
    }
}
