using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Brokers;

/// <summary>The first bytes of a client that has no password, and the answer by which a broker accepts it.</summary>
internal sealed record RawLogin(string Request, string Welcome)
{
    /// <summary>A request to RabbitMQ's management plugin.</summary>
    public static RawLogin Http { get; } = new("GET /api/users HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", "HTTP/1.1 200");

    /// <summary>The greeting of a NATS node.</summary>
    public static RawLogin NatsNode { get; } = new("""CONNECT {"name":"node-4","cluster":"flameedge"}""" + "\r\nPING\r\n", "PONG");

    /// <summary>The greeting of a NATS client.</summary>
    public static RawLogin Nats(string user) => new($$"""CONNECT {"user":"{{user}}"}""" + "\r\nPING\r\n", "PONG");

    /// <summary>A CONNECT packet of MQTT 3.1.1 with a clean session. An empty user is left out.</summary>
    public static RawLogin Mqtt(string client, string user)
    {
        var flags = user.Length == 0 ? '\u0002' : '\u0082';
        var body = $"{Field("MQTT")}\u0004{flags}\0\0{Field(client)}{(user.Length == 0 ? string.Empty : Field(user))}";
        return new($"\u0010{(char)body.Length}{body}", "\u0020\u0002\0\0");

        static string Field(string text) => $"\0{(char)text.Length}{text}";
    }

    /// <summary>True if the broker on this loopback port accepts it, false if it closes the connection. Silence fails the test.</summary>
    public async Task<bool> IsAcceptedAsync(int port, bool usesTls = false, TlsFiles? identity = null)
    {
        using var bound = new CancellationTokenSource(Eventually.Limit);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port, bound.Token);
        try
        {
            await using var stream = usesTls ? await SecureAsync(client.GetStream(), identity, bound.Token) : client.GetStream();
            await stream.WriteAsync(Encoding.Latin1.GetBytes(Request), bound.Token);
            var answer = string.Empty;
            var buffer = new byte[4096];
            while (await stream.ReadAsync(buffer, bound.Token) is > 0 and var length)
            {
                answer += Encoding.Latin1.GetString(buffer, 0, length);
                if (answer.Contains(Welcome, StringComparison.Ordinal))
                {
                    return true;
                }
            }

            return false;
        }
        catch (Exception error) when (error is IOException or AuthenticationException)
        {
            return false;
        }
    }

    private static async Task<Stream> SecureAsync(Stream plain, TlsFiles? identity, CancellationToken cancellationToken)
    {
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "localhost",

            // A refusal must come from the broker, so this side accepts any certificate.
            RemoteCertificateValidationCallback = static (_, certificate, _, _) => certificate is not null,
        };
        if (identity is not null)
        {
            var own = X509Certificate2.CreateFromPemFile(identity.Certificate, identity.Key);
            options.ClientCertificateContext = SslStreamCertificateContext.Create(own, null, offline: true);
        }

        var stream = new SslStream(plain);
        await stream.AuthenticateAsClientAsync(options, cancellationToken);
        return stream;
    }
}
