using System.Net.Sockets;
using System.Security.Authentication;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>The message for a connection that ends after the TLS handshake.</summary>
public sealed class ConnectFaultTests
{
    [Fact]
    public void A_cluster_without_an_alert_is_not_said_to_refuse_the_certificate() =>
        Assert.Equal(
            "the broker at plant:8883 ended the connection after the TLS handshake, as a cluster does just after the loss of a node; "
                + "if this lasts, check whether it refuses the certificate press.pem",
            ConnectFault.AfterHandshake(alert: null, OptionsOf(isCluster: true))
        );

    [Theory]
    [InlineData(true, "unknown ca", "unknown ca")]
    [InlineData(false, "unknown ca", "unknown ca")]
    [InlineData(false, null, "it ended the connection after the TLS handshake")]
    public void An_alert_or_a_single_broker_points_to_the_certificate(bool isCluster, string? alert, string reason) =>
        Assert.Equal(
            $"the broker at plant:8883 refuses the certificate press.pem ({reason}); have one issued by an authority it trusts",
            ConnectFault.AfterHandshake(alert, OptionsOf(isCluster))
        );

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_a_refused_login_or_certificate_is_a_refusal(bool isCluster)
    {
        (Exception Cause, bool IsRefusal)[] cases =
        [
            (new MqttRefusedException("NotAuthorized"), true),
            (new MqttRefusedException("ServerBusy") { IsTemporary = true }, false),
            (new CredentialsException("an alert") { IsOfHandshake = true }, true),
            (new CredentialsException("cut off") { IsOfHandshake = true, IsCertain = false }, !isCluster),
            (new CredentialsException("a missing file"), false),
            (new IOException("a proxy", new HttpRequestException("", null, System.Net.HttpStatusCode.Forbidden)), true),
            (new TimeoutException(), false),
        ];

        Assert.All(cases, one => Assert.Equal(one.IsRefusal, ConnectFault.IsRefusal(one.Cause, OptionsOf(isCluster))));
    }

    [Theory]
    [InlineData(null, "asks for a certificate")]
    [InlineData("gw.pem", "trusts the certificate gw.pem")]
    public void A_failed_handshake_is_explained_and_tried_again(string? certificate, string question)
    {
        var failure = new AuthenticationException("See the inner exception.", new InvalidDataException("Bad message."));

        var fault = ConnectFault.OfTrust(failure, new(new(), Trust: null), new() { CertificateFile = certificate });

        Assert.NotNull(fault);
        Assert.False(fault.IsCertain);
        Assert.Contains($"has failed (Bad message); check whether it {question}", fault.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mqtts://plant", "asks for a certificate")]
    [InlineData("mqtt://plant", "firewall")]
    public void A_reset_may_be_a_refused_handshake(string broker, string advice)
    {
        var fault = ConnectFault.Unreachable(new SocketException((int)SocketError.ConnectionReset), new() { Broker = new(broker) });

        Assert.Contains(advice, fault.Message, StringComparison.Ordinal);
    }

    private static MqttOptions OptionsOf(bool isCluster) =>
        new()
        {
            Broker = new("mqtts://plant"),
            CertificateFile = "press.pem",
            IsCluster = isCluster,
        };
}
