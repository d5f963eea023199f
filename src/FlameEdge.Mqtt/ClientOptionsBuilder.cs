using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;
using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt;

/// <summary>Turns an agent's options into those of the client library, for one connection at a time.</summary>
internal sealed class ClientOptionsBuilder(MqttOptions options, AgentId agent, TimeProvider time)
{
    // ConnectionWatch sends the keep-alive packets. The longest possible period stops the library from sending its own.
    private static readonly TimeSpan s_libraryKeepAlive = TimeSpan.FromSeconds(ushort.MaxValue);

    private readonly Credentials _credentials = new(options, time);

    /// <summary>The agent's certificate, key, password and trusted authorities.</summary>
    public Credentials Credentials => _credentials;

    /// <summary>
    /// The validity of the broker's certificate at the last connect; null unless it has the same issuer as the agent's certificate.
    /// </summary>
    public CertificateLife? BrokerLife { get; private set; }

    /// <summary>Builds a connection whose session ends with it.</summary>
    /// <param name="will">The topic and the retained message that the broker posts when the connection breaks; null for none.</param>
    public ConnectAttempt Passing(string clientId, MqttProtocolVersion version, (string Topic, byte[] Message)? will = null) =>
        Build(clientId, version, builder =>
            will is { } last ? WithWill(builder.WithCleanStart(), last.Topic, last.Message) : builder.WithCleanStart()
        );

    /// <summary>A connection of MQTT 3.1.1 that continues the session which the broker has kept, without a last will.</summary>
    public ConnectAttempt Resuming(string clientId) =>
        Build(clientId, MqttProtocolVersion.V311, static builder => builder.WithCleanStart(false));

    /// <summary>Builds a connection without a last will, whose session lasts for the given time. MQTT 3.1.1 has no such limit.</summary>
    public ConnectAttempt Keeping(string clientId, MqttProtocolVersion version, TimeSpan expiry, ushort window) =>
        Build(clientId, version, builder =>
            version == MqttProtocolVersion.V500
                ? builder.WithCleanStart(false).WithSessionExpiryInterval((uint)expiry.TotalSeconds).WithReceiveMaximum(window)
                : builder.WithCleanStart(false)
        );

    /// <summary>Builds a connection with a last will and a persistent session.</summary>
    /// <param name="isFirst">True for the first connection of a run that needs nothing of a former session.</param>
    public ConnectAttempt Lasting(string clientId, MqttProtocolVersion version, bool isFirst, string willTopic, byte[] will) =>
        Build(clientId, version, builder =>
        {
            // MQTT 3.1.1 has no session expiry, and some brokers keep each session forever, with all its subscriptions. So the first
            // connection starts clean to remove them, and a short visit leaves no session.
            var isPassing = !options.KeepsSession;
            if (version == MqttProtocolVersion.V500)
            {
                builder.WithSessionExpiryInterval(isPassing ? 0 : (uint)options.SessionExpiry.TotalSeconds);
            }
            else
            {
                isPassing |= isFirst;
            }

            return WithWill(builder.WithCleanStart(isPassing), willTopic, will);
        });

    private static MqttClientOptionsBuilder WithWill(MqttClientOptionsBuilder builder, string topic, byte[] message) =>
        builder
            .WithWillTopic(topic)
            .WithWillPayload(message)
            .WithWillRetain()
            .WithWillQualityOfServiceLevel(MQTTnet.Protocol.MqttQualityOfServiceLevel.AtLeastOnce);

    private ConnectAttempt Build(
        string clientId,
        MqttProtocolVersion version,
        Func<MqttClientOptionsBuilder, MqttClientOptionsBuilder> more
    )
    {
        var builder = new MqttClientOptionsBuilder()
            .WithProtocolVersion(version)
            .WithClientId(clientId)
            .WithKeepAlivePeriod(s_libraryKeepAlive)
            .WithTimeout(options.ConnectTimeout);
        var address = options.Address;
        _ = BrokerAddress.WebSocketOf(address) is { } socket
            ? builder.WithWebSocketServer(server => server.WithUri(socket))
            : builder.WithTcpServer(address.Host, BrokerAddress.PortOf(address));
        if (version == MqttProtocolVersion.V500)
        {
            builder.WithMaximumPacketSize(WireAdapter.LargestPacketBytes);
        }

        var trust = options.IsTls ? AddTls(builder, address.Host) : null;
        AddUser(builder);
        return new ConnectAttempt(more(builder).Build().WithLargeBuffers(), trust);
    }

    private BrokerTrust AddTls(MqttClientOptionsBuilder builder, string host)
    {
        var trust = new BrokerTrust(_credentials.Authorities(), options, time);
        var certificate = _credentials.Certificate();
        var issuer = certificate?.Issuer;
        builder.WithTlsOptions(tls =>
        {
            // With SslProtocols.None, the operating system chooses a TLS version that is still safe.
            tls.UseTls()
                .WithSslProtocols(SslProtocols.None)
                .WithTargetHost(host)
                .WithCertificateValidationHandler(shown =>
                {
                    BrokerLife = shown.Certificate is X509Certificate2 own && own.Issuer == issuer ? CertificateLife.Of(own) : null;
                    return trust.Accepts(shown.Certificate, shown.Chain, shown.SslPolicyErrors);
                });
            if (certificate is not null)
            {
                tls.WithClientCertificates([certificate]);
            }
        });
        return trust;
    }

    private void AddUser(MqttClientOptionsBuilder builder)
    {
        if (_credentials.Password() is { } password)
        {
            builder.WithCredentials(options.User ?? agent.Value, password);
        }
        else if (options.User is not null)
        {
            builder.WithCredentials(options.User, string.Empty);
        }
    }
}
