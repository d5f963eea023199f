using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary><c>doctor</c> finds out whether rights are in force.</summary>
[Trait("group", "broker")]
public sealed class ForbiddenWriteTests : IDisposable
{
    private static readonly AccessList s_rights = AccessRules.For(new AccessRequest { Agents = [], Operators = [new("desk")] });
    private readonly TemporaryFolder _folder = new();

    public ForbiddenWriteTests()
    {
        File.WriteAllText(_folder["secret"], "secret");
        File.WriteAllText(_folder["acl"], AccessWriters.All["mosquitto"].Write(s_rights));
        new PasswordBook(_folder["passwords"]).Set("desk", "secret");
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("5", true, "ok   forbidden write: the broker refuses")]
    [InlineData("3.1.1", true, "ok   forbidden write: the broker refuses")]
    [InlineData("5", false, "BAD  forbidden write: the broker delivers")]
    [InlineData("3.1.1", false, "BAD  forbidden write: the broker delivers")]
    public async Task A_broker_with_logins_must_refuse_it(string protocol, bool hasRights, string line)
    {
        await using var broker = await Mosquitto.StartAsync(
            new MosquittoSetup { PasswordFile = _folder["passwords"], AclFile = hasRights ? _folder["acl"] : null }
        );

        var output = await DoctorAsync(broker.Port, "--protocol", protocol, "--name", "desk", "--password-file", _folder["secret"]);

        Assert.Contains(line, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_broker_without_logins_gets_a_note()
    {
        await using var broker = await Mosquitto.StartAsync();

        Assert.Contains("note forbidden write: the broker asks for no login", await DoctorAsync(broker.Port), StringComparison.Ordinal);
    }

    private async Task<string> DoctorAsync(int port, params string[] more) =>
        (
            await Outcome.OfAsync([
                "doctor",
                "--broker",
                $"mqtt://127.0.0.1:{port}",
                "--state",
                _folder["state"],
                "--timeout",
                "120",
                .. more,
            ])
        ).Output;
}
