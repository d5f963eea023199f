using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests.Security;

[Trait("group", "broker")]
public sealed class MosquittoReloadTests
{
    [Fact]
    public async Task A_command_waits_for_an_absent_agent_after_the_broker_has_read_its_rights_again()
    {
        using var identities = new TestIdentities();
        var rules = AccessRules.For(new AccessRequest { Agents = [new("gw-1")], Operators = [new("desk")] });
        await File.WriteAllTextAsync(identities["acl"], AccessWriters.All["mosquitto"].Write(rules));
        var setup = new MosquittoSetup
        {
            Tls = identities.Broker,
            AsksForCertificates = true,
            AclFile = identities["acl"],
        };
        await using var broker = await Mosquitto.StartAsync(setup);
        var agent = LoginOf(identities.Issue("gw-1"), broker.Port);

        await RunAsync("mosquitto_sub", [.. agent, "-c", "-i", "gw-1", "-E"]);
        await RunAsync("/bin/sh", ["-c", $"kill -HUP {broker.Id}"]);
        await RunAsync("mosquitto_pub", [.. LoginOf(identities.Issue("desk"), broker.Port), "-m", "pause 8h"]);

        Assert.Equal("pause 8h", await RunAsync("mosquitto_sub", [.. agent, "-c", "-i", "gw-1", "-C", "1"]));
    }

    private static string[] LoginOf(TlsFiles files, int port) =>
        [
            "-L",
            $"mqtts://localhost:{port}/flameedge/live/gw-1/cnc/cnc-1/command",
            "-q",
            "1",
            "--cafile",
            files.Authority,
            "--cert",
            files.Certificate,
            "--key",
            files.Key,
        ];

    private static async Task<string> RunAsync(string program, string[] arguments)
    {
        await using var running = RunningProgram.Start(program, arguments);
        var (code, output, error) = await running.EndAsync();
        Assert.True(code == 0, error);
        return output.Trim();
    }
}
