using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Fleet;

/// <summary><c>topology acl --apply</c> at a running mosquitto, as its owner calls it.</summary>
[Trait("group", "all")]
public sealed class AppliedRightsTests
{
    // What mosquitto_ctrl dynsec init leaves behind, and a user of somebody else.
    private const string Before = """
        {
          "defaultACLAccess": { "publishClientSend": false, "publishClientReceive": false, "subscribe": false, "unsubscribe": true },
          "clients": [ { "username": "admin", "roles": [ { "rolename": "admin" } ] }, { "username": "meter", "roles": [ { "rolename": "metering" } ] } ],
          "roles": [ { "rolename": "metering", "acls": [ { "acltype": "publishClientSend", "topic": "meter/#", "allow": true } ] },
            { "rolename": "admin", "acls": [
            { "acltype": "publishClientSend", "topic": "$CONTROL/dynamic-security/#", "allow": true },
            { "acltype": "publishClientReceive", "topic": "$CONTROL/dynamic-security/#", "allow": true },
            { "acltype": "subscribePattern", "topic": "$CONTROL/dynamic-security/#", "allow": true } ] } ]
        }
        """;

    private const string Plugin = "/usr/lib/x86_64-linux-gnu/mosquitto_dynamic_security.so";

    [Fact]
    public async Task What_changes_is_listed_and_only_what_is_no_longer_named_is_deleted_on_request()
    {
        Assert.SkipUnless(File.Exists(Plugin), "mosquitto has no dynamic security plugin here");
        using var identities = await FleetIdentities.MakeAsync("admin");
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder["security.json"], Before, TestContext.Current.CancellationToken);
        await using var broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = identities.FilesOf("broker"),
                AsksForCertificates = true,
                DynamicSecurity = (Plugin, folder["security.json"]),
            }
        );

        var first = await ApplyAsync("press-1,press-2", "boss");
        var same = await ApplyAsync("press-1,press-2", "boss");
        var part = await ApplyAsync("press-1", "chief");
        var rest = await ApplyAsync("press-1", "chief", "--remove");
        var end = await ApplyAsync("press-1", "chief", "--remove");

        Assert.Matches(
            "^added: boss with \\d+ rights\nadded: press-1 with \\d+ rights\nadded: press-2 with \\d+ rights\nmosquitto "
                + "disconnects .*\nrights of 3 users given, 0 commands refused\n$",
            first
        );
        Assert.Equal("rights of 3 users given, 0 commands refused\n", same);
        Assert.Matches(
            "^added: chief .*\nnot on the list, but keep their rights: (boss, press-2|press-2, boss)\\. --remove deletes "
                + "them\nmosquitto disconnects .*\nrights of 2 users given, 0 commands refused\n$",
            part
        );
        Assert.Matches(
            "^deleted: (boss|press-2) with \\d+ rights\ndeleted: .*\nmosquitto disconnects .*\nrights of 2 users given, 2 users deleted, 0 commands refused\n$",
            rest
        );
        Assert.Equal("rights of 2 users given, 0 commands refused\n", end);
        Assert.Contains(
            "metering",
            await File.ReadAllTextAsync(folder["security.json"], TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );

        async Task<string> ApplyAsync(string agents, string controller, params string[] more)
        {
            var (code, _, error) = await Command.CallAsync([
                "topology",
                "acl",
                "--agents",
                agents,
                "--controllers",
                controller,
                "--broker-type",
                "mosquitto-dynsec",
                "--apply",
                "admin",
                "--broker",
                $"mqtts://localhost:{broker.Port}",
                .. identities.ToolArguments("admin"),
                .. more,
            ]);
            Assert.True(code == ExitCode.Ok, error);
            return error;
        }
    }
}
