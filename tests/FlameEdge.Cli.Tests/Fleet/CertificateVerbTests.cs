using System.Security.Cryptography.X509Certificates;
using FlameEdge.Agent;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Enrolment and renewal with the commands. The fleet was made 25 days ago, with certificates for 30.</summary>
public sealed class CertificateVerbTests : Tool
{
    private readonly PrivateAuthority _past;

    public CertificateVerbTests()
    {
        _past = PrivateAuthority.Create(Authority, new TestClock(TimeProvider.System.GetUtcNow().AddDays(-25)));
        _past.Issue(new("broker") { IsServer = true, Hosts = ["localhost"] });
        _past.Issue(new("operator"));
        _past.Issue(new("controller"));
        _past.Issue(new("press-1"));
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Authority => Of("identity");

    [Fact]
    public async Task Renew_keeps_the_keys_of_broker_and_operator_and_leaves_those_who_ask_alone()
    {
        await InitAsync();

        var (exit, output, _) = await RunAsync("identity", "renew", "--folder", Authority);

        Assert.Equal(0, exit);
        Assert.Contains("no requests are answered", output, StringComparison.Ordinal);
        Assert.Equal((30, 30, 5, 5), (DaysLeft("broker"), DaysLeft("operator"), DaysLeft("controller"), DaysLeft("press-1")));
        Assert.DoesNotContain("renewed", (await RunAsync("identity", "renew", "--folder", Authority)).Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("group", "all")]
    public async Task Doctor_shows_a_waiting_request_until_renew_has_answered_it()
    {
        await InitAsync();
        var tls = new TlsFiles(Of("identity/ca.pem"), Of("identity/issued/broker.pem"), Of("identity/issued/broker.key"));
        await using var broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = tls,
                AsksForCertificates = true,
                AclFile = Write("rights", File.ReadAllText(Of("broker/acl"))),
            }
        );
        var address = $"mqtts://localhost:{broker.Port}";
        string[] desk = ["--config", Of("operator/flame-edge.json"), "--broker", address, "--timeout", "120"];
        await using var agent = RunningProgram.Start(
            Path.Combine(AppContext.BaseDirectory, "flame-edge-agent.dll"),
            [
                "serve",
                "--name",
                "press-1",
                "--broker",
                address,
                "--state",
                Of("press-1/state"),
                "--set",
                $"broker.caFile={tls.Authority}",
                "--set",
                $"broker.certificateFile={Of("press-1/press-1.pem")}",
                "--set",
                $"broker.keyFile={Of("press-1/press-1.key")}",
            ],
            RunningProgram.CompileQuickly
        );

        var before = await DoctorAsync("and its request waits");
        Assert.Contains("BAD  certificate of the broker: ends at", before, StringComparison.Ordinal);
        Assert.Contains("BAD  certificate of operator: ends at", before, StringComparison.Ordinal);
        await Eventually.ValueAsync(
            async () => (await RunAsync(["identity", "renew", "--folder", Authority, .. desk])).Output,
            output => output.Contains("press-1: renewed", StringComparison.Ordinal)
        );
        await Eventually.HoldsAsync(() => File.Exists(Of("press-1/state/certificates/renewed.pem")));
        await DoctorAsync($"expires first, at {_past.List().First(identity => identity.Name == "press-1").Expires.UtcDateTime:u}");

        await InitAsync();
        Assert.Equal(5, DaysLeft("press-1"));

        Task<string> DoctorAsync(string expected) =>
            Eventually.ValueAsync(
                async () => (await RunAsync(["doctor", "--state", Folder, .. desk])).Output,
                output => output.Contains(expected, StringComparison.Ordinal)
            );
    }

    [Fact]
    public async Task A_device_enrols_with_a_key_that_the_authority_never_has()
    {
        var request = await EnrolAsync("press-2");

        Assert.Equal(0, (await RunAsync("identity", "approve", "press-2", request, "--folder", Authority)).Exit);
        await InitAsync("press-2");

        using var pair = X509Certificate2.CreateFromPemFile(Of("press-2/press-2.pem"), Of("device.key"));
        Assert.Equal("CN=press-2", pair.Subject);
        Assert.Empty(Directory.GetFiles(Folder, "press-2.key", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData("press-2", "operator", false, "is not for 'CN=operator'")]
    [InlineData("press-1", "press-1", false, "add --replace")]
    [InlineData("broker", "broker", true, "it belongs to a broker")]
    [InlineData("controller", "controller", true, "was retired")]
    public async Task Approve_refuses_a_name_that_is_not_free(string asked, string approved, bool replaces, string reason)
    {
        _past.Retire("controller");
        string[] command = ["identity", "approve", approved, await EnrolAsync(asked), "--folder", Authority];

        var (exit, _, error) = await RunAsync(replaces ? [.. command, "--replace"] : command);

        Assert.NotEqual(0, exit);
        Assert.Contains(reason, error, StringComparison.Ordinal);
        Assert.Equal(4, _past.List().Count);
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData("broker", "sslserver")]
    [InlineData("press-1", "sslclient")]
    public async Task OpenSSL_accepts_a_certificate_by_the_strict_rules_of_RFC_5280(string name, string purpose)
    {
        await using var openssl = RunningProgram.Start(
            "openssl",
            ["verify", "-x509_strict", "-purpose", purpose, "-CAfile", Of("identity/ca.pem"), Of($"identity/issued/{name}.pem")]
        );

        var (code, _, error) = await openssl.EndAsync(Token);

        Assert.True(code == 0, error);
    }

    private string Of(string file) => Path.Combine(Folder, file);

    private async Task InitAsync(string agent = "press-1") =>
        Assert.Equal(0, (await RunAsync("fleet", "init", "--folder", Folder, "--agents", agent, "--broker", "mqtts://localhost")).Exit);

    private async Task<string> EnrolAsync(string name)
    {
        using var output = new StringWriter();
        string[] command = ["enrol", name, "--key-file", Of("device.key")];
        Assert.Equal(0, await AgentHost.RunAsync(command, null, null, output, TextWriter.Null, Token));
        return Write("device.csr", output.ToString());
    }

    // It fails if the key does not fit.
    private int DaysLeft(string name)
    {
        using var pair = X509Certificate2.CreateFromPemFile(Of($"{name}/{name}.pem"), Of($"{name}/{name}.key"));
        return (int)Math.Round((pair.NotAfter.ToUniversalTime() - TimeProvider.System.GetUtcNow().UtcDateTime).TotalDays);
    }
}
