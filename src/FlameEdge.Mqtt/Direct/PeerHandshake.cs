using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Direct;

/// <summary>
/// Authenticates two agents to each other. After mutual TLS, each sends its name and session id, in the form of its heartbeat at the
/// broker.
/// </summary>
internal sealed class PeerHandshake(
    AgentId self,
    string session,
    TopicScheme topics,
    PeerTrust trust,
    DirectOptions options,
    TimeProvider time
)
{
    private readonly string _aliveTopic = topics.Alive(self);

    /// <summary>The first message of each side. It is repeated as a heartbeat.</summary>
    public byte[] Greeting { get; } =
        JsonSerializer.SerializeToUtf8Bytes(new AliveNote(session, 1, AliveNote.Online), PresenceJson.Default.AliveNote);

    /// <summary>The topic of <see cref="Greeting"/>.</summary>
    public string GreetingTopic => _aliveTopic;

    /// <summary>Connects to an agent at the address in its presence note.</summary>
    public async Task<PeerConnection> DialAsync(AgentId agent, HereNote note, CancellationToken cancellationToken)
    {
        var address = note.Peer ?? throw new ChannelException("it accepts no direct connections");
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            using (var connecting = new Deadline(options.ConnectTimeout, time, cancellationToken))
            {
                await socket.ConnectAsync(address.Host, address.Port, connecting.Token);
            }

            string? fault = null;
            using var deadline = new Deadline(options.HandshakeTimeout, time, cancellationToken);
            var stream = new SslStream(new NetworkStream(socket, ownsSocket: true), leaveInnerStreamOpen: false);
            try
            {
                await stream.AuthenticateAsClientAsync(
                    new SslClientAuthenticationOptions
                    {
                        TargetHost = agent.Value,
                        ClientCertificateContext = trust.Certificate(),
                        CertificateChainPolicy = FleetCertificates.Offline(),
                        AllowTlsResume = false,
                        EnabledSslProtocols = SslProtocols.None, // The operating system chooses a TLS version that is still safe.
                        RemoteCertificateValidationCallback = (_, shown, _, _) =>
                            (fault = trust.Fault(shown as X509Certificate2, agent, address.Fingerprint)) is null,
                    },
                    deadline.Token
                );
            }
            catch (AuthenticationException exception) when (fault is not null)
            {
                throw new ChannelException(fault, exception);
            }

            var connection = new PeerConnection(socket, stream, agent, note.Session, isDialed: true, time);
            await connection.WriteAsync(_aliveTopic, Greeting, deadline.Token);
            var greeted = await GreetingAsync(connection, deadline.Token);
            return greeted == (agent, note.Session)
                ? connection
                : throw new ChannelException($"{greeted.Agent} answers at this address, which is not the expected agent or run");
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Authenticates an incoming connection, or throws.</summary>
    /// <param name="socket">The connection. It is disposed on failure.</param>
    /// <param name="judge">Returns the reason to reject an agent with this name, session and certificate; null to accept it.</param>
    public async Task<PeerConnection> AcceptAsync(
        Socket socket,
        Func<AgentId, string, X509Certificate2, CancellationToken, Task<string?>> judge,
        CancellationToken cancellationToken
    )
    {
        try
        {
            socket.NoDelay = true;
            using var deadline = new Deadline(options.HandshakeTimeout, time, cancellationToken);
            var stream = new SslStream(new NetworkStream(socket, ownsSocket: true), leaveInnerStreamOpen: false);
            await stream.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    ServerCertificateContext = trust.Certificate(),
                    ClientCertificateRequired = true,
                    CertificateChainPolicy = FleetCertificates.Offline(),
                    AllowTlsResume = false,
                    AllowRenegotiation = false,
                    EnabledSslProtocols = SslProtocols.None, // The operating system chooses a TLS version that is still safe.
                    RemoteCertificateValidationCallback = (_, shown, _, _) => trust.MayBeOfFleet(shown as X509Certificate2),
                },
                deadline.Token
            );
            var stranger = new PeerConnection(socket, stream, self, string.Empty, isDialed: false, time);
            var (agent, run) = await GreetingAsync(stranger, deadline.Token);
            var shown = (X509Certificate2)stream.RemoteCertificate!; // The handshake fails without a certificate, so it is not null.
            if (await judge(agent, run, shown, deadline.Token) is { } fault)
            {
                throw new ChannelException(fault);
            }

            var connection = new PeerConnection(socket, stream, agent, run, isDialed: false, time);
            await connection.WriteAsync(_aliveTopic, Greeting, deadline.Token);
            return connection;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task<(AgentId Agent, string Session)> GreetingAsync(PeerConnection connection, CancellationToken cancellationToken)
    {
        (AgentId, string)? greeted = null;
        var hasCome = await connection.ReadAsync(
            PeerFrame.LongestGreeting,
            (topic, packet) =>
                greeted =
                    topics.Read(topic) is AliveTopic alive && PresenceJson.ReadAlive(packet.Span) is { } note
                        ? (alive.Agent, note.Session)
                        : null,
            cancellationToken
        );
        return greeted
            ?? throw new ChannelException(
                hasCome
                    ? "it does not answer like an agent of this fleet"
                    : "it closed the connection: it does not accept this agent, or not yet"
            );
    }
}
