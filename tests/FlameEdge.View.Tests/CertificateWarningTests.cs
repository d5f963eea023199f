using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.View.Tests;

/// <summary>The page of a secured fleet names the certificates that end soon.</summary>
[Trait("group", "broker")]
public sealed class CertificateWarningTests
{
    [Fact]
    public async Task The_status_names_the_member_whose_certificate_ends_soon_and_no_other()
    {
        var token = TestContext.Current.CancellationToken;
        using var folder = new TemporaryFolder();
        var authority = PrivateAuthority.Create(folder.Path, TimeProvider.System);
        var server = authority.Issue(new("broker") { IsServer = true, Hosts = ["localhost"] });
        var desk = authority.Issue(new("desk"));
        var tls = new TlsFiles(folder["ca.pem"], server.CertificateFile, server.KeyFile!);
        await using var broker = await Mosquitto.StartAsync(new MosquittoSetup { Tls = tls });
        var address = $"mqtts://localhost:{broker.Port}";
        var options = new MqttOptions { Broker = new(address), CaFile = tls.Authority };
        await using var members = await MqttSession.ConnectAsync(options, new("members"), cancellationToken: token);
        await PostAsync("press-1", """{"from":"2020-01-01T00:00:00Z","until":"2020-01-31T00:00:00Z"}"""u8.ToArray());
        await PostAsync("press-2", """{"from":"2020-01-01T00:00:00Z","until":"2999-01-01T00:00:00Z"}"""u8.ToArray());
        var settings = new ConfigurationBuilder()
            .AddInMemoryCollection([
                new("FlameEdge:Mqtt:Broker", address),
                new("FlameEdge:Mqtt:CaFile", tls.Authority),
                new("FlameEdge:Mqtt:CertificateFile", desk.CertificateFile),
                new("FlameEdge:Mqtt:KeyFile", desk.KeyFile),
            ])
            .Build();

        await using var page = await ViewServer.StartAsync(settings, TextWriter.Null, TimeProvider.System);
        using var browser = new HttpClient();
        using var opened = await browser.GetAsync(page.Address, token);
        using var events = new StreamReader(await browser.GetStreamAsync(new Uri(page.Address, "/api/devices"), token));

        var line = await NextWarningAsync().WaitAsync(Eventually.Limit, token);
        Assert.Contains("Certificates need renewing: press-1. The first ended at 2020-01-31 00:00:00Z.", line, StringComparison.Ordinal);

        Task PostAsync(string name, byte[] note) =>
            members.PublishAsync($"flameedge/here/_identity/spec/default/{name}/_self", note, retain: true, token);

        async Task<string?> NextWarningAsync()
        {
            while (await events.ReadLineAsync(token) is { } next)
            {
                if (next.Contains("need renewing", StringComparison.Ordinal))
                {
                    return next;
                }
            }

            return null;
        }
    }
}
