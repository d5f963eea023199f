using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>The generated access list at a real mosquitto with mutual TLS.</summary>
[Trait("group", "broker")]
public sealed class MosquittoAccessTests : AccessContract
{
    private Mosquitto? _broker;

    private protected override async Task<int> StartAsync()
    {
        var list = Identities["acl"];
        await File.WriteAllTextAsync(list, AccessWriters.All["mosquitto"].Write(Rules));
        _broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = Identities.Broker,
                AsksForCertificates = true,
                AclFile = list,
            }
        );
        return _broker.Port;
    }

    private protected override Task StopAsync() => _broker?.DisposeAsync().AsTask() ?? Task.CompletedTask;
}

/// <summary>The same rights given to a running mosquitto by its dynamic security plugin.</summary>
[Trait("group", "broker")]
public sealed class DynamicSecurityTests : AccessContract
{
    // What mosquitto_ctrl dynsec init leaves behind: an administrator, and nobody else may do anything. The observer is no user of ours.
    private const string Administrator = """
        {
          "defaultACLAccess": { "publishClientSend": false, "publishClientReceive": false, "subscribe": false, "unsubscribe": true },
          "clients": [ { "username": "admin", "roles": [ { "rolename": "admin" } ] } ],
          "roles": [ { "rolename": "admin", "acls": [
            { "acltype": "publishClientSend", "topic": "$CONTROL/dynamic-security/#", "allow": true },
            { "acltype": "publishClientReceive", "topic": "$CONTROL/dynamic-security/#", "allow": true },
            { "acltype": "subscribePattern", "topic": "$CONTROL/dynamic-security/#", "allow": true } ] } ]
        }
        """;

    private Mosquitto? _broker;

    [Fact]
    public async Task Applying_the_same_rights_again_changes_nothing_and_fails_nowhere()
    {
        // Set before every test.
        var report = await GiveRightsAsync(_broker!.Port);

        Assert.Empty(report);
    }

    [Fact]
    public async Task Users_that_are_deleted_lose_their_connections_and_rights_and_the_broker_goes_on()
    {
        await using var victim = await ConnectAsync("victim");
        await victim.SubscribeAsync("flameedge/fleet/victim/task");
        await using var store = await ConnectAsync();
        var wanted = new AccessList([.. Rules.Users.Where(user => user.User != "victim")]);
        var before = AccessDifference.Of(wanted, await store.ReadAsync(wanted, CancellationToken.None));

        Assert.Empty(await store.DeleteAsync([.. before.Unlisted.Select(user => user.Access.User)], CancellationToken.None));

        await using var observer = await ConnectAsync("observer");
        await observer.SubscribeAsync("#");
        await using var again = await ConnectAsync("victim");
        await again.PublishAsync("flameedge/fleet/victim/state", "no more");
        await using var agent = await ConnectAsync("attacker");
        await agent.PublishAsync("flameedge/fleet/attacker/event", "still");
        await observer.UntilAsync("still");
        Assert.DoesNotContain(observer.Received, message => message.Text == "no more");
        Assert.Equal(["victim"], before.Unlisted.Select(user => user.Access.User));
        Assert.Equal((0, 0), (before.Changed.Count, before.Lines.Count));
        Assert.DoesNotContain(await store.ReadAsync(wanted, CancellationToken.None), user => user.Access.User == "victim");
    }

    [Fact]
    public async Task Whatever_a_user_loses_is_listed()
    {
        await using var administrator = await ConnectAsync("admin", "admin_control");
        await administrator.PublishAsync(
            DynamicSecurityAccess.CommandTopic,
            """
            {"commands":[
              {"command":"createRole","rolename":"extra"},
              {"command":"addClientRole","username":"victim","rolename":"extra","priority":5},
              {"command":"addRoleACL","rolename":"flameedge-victim","acltype":"subscribePattern","topic":"#","allow":true},
              {"command":"addRoleACL","rolename":"flameedge-victim","acltype":"publishClientSend","topic":"secret","allow":false}]}
            """
        );
        await using var store = await ConnectAsync();

        var difference = AccessDifference.Of(Rules, await store.ReadAsync(Rules, CancellationToken.None));
        Assert.Empty(await store.GiveAsync(difference.Changed, CancellationToken.None));
        var after = AccessDifference.Of(Rules, await store.ReadAsync(Rules, CancellationToken.None));

        Assert.Equal(
            [
                "taken away: victim subscribes to #",
                "taken away: victim has the rule publishClientSend secret deny",
                "taken away: victim has the role extra",
            ],
            difference.Lines
        );
        Assert.Equal((0, 0), (after.Changed.Count, after.Lines.Count));
    }

    [Fact]
    public async Task The_administrator_is_no_user_of_a_fleet()
    {
        await using var store = await ConnectAsync();

        await Assert.ThrowsAsync<TopologyException>(() => store.GiveAsync([new UserAccess("admin", ["a"], ["a"])], CancellationToken.None));
        Assert.Empty(await store.GiveAsync(Rules.Users, CancellationToken.None));
    }

    private Task<DynamicSecurityStore> ConnectAsync() =>
        // Set before every test.
        DynamicSecurityStore.ConnectAsync(Identities.OptionsOf("admin", _broker!.Port), "admin", CancellationToken.None);

    private protected override async Task<int> StartAsync()
    {
        Identities.Issue("admin");
        var file = Identities["dynamic-security.json"];
        await File.WriteAllTextAsync(file, Administrator);
        const string Plugin = "/usr/lib/x86_64-linux-gnu/mosquitto_dynamic_security.so";
        Assert.SkipUnless(File.Exists(Plugin), "mosquitto has no dynamic security plugin here");
        _broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = Identities.Broker,
                AsksForCertificates = true,
                DynamicSecurity = (Plugin, file),
            }
        );
        Assert.Empty(await GiveRightsAsync(_broker.Port));
        return _broker.Port;
    }

    private protected override Task StopAsync() => _broker?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    private async Task<IReadOnlyList<string>> GiveRightsAsync(int port)
    {
        await using var store = await DynamicSecurityStore.ConnectAsync(
            Identities.OptionsOf("admin", port),
            "admin",
            CancellationToken.None
        );
        return await store.GiveAsync(Rules.Users, CancellationToken.None);
    }
}

/// <summary>The very same rights at the embedded broker.</summary>
[Trait("group", "broker")]
public sealed class EmbeddedAccessTests : AccessContract
{
    private EmbeddedBroker? _broker;

    [Fact]
    public async Task An_agent_logs_once_that_the_broker_refuses_it()
    {
        using var log = new TestLog();
        var options = Identities.OptionsOf("victim", _broker!.Port); // Set before every test.
        await using var session = await MqttSession.ConnectAsync(options, new AgentId("victim"), loggers: log);

        for (var attempt = 0; attempt < 2; attempt++)
        {
            await Assert.ThrowsAsync<ChannelException>(() =>
                session.Bulletin.PostAsync(
                    BulletinTopic.OfFleet(new AgentId("top"), BulletinKind.Event),
                    "{}"u8.ToArray(),
                    CancellationToken.None
                )
            );
        }

        await log.UntilAsync(line => line.Contains("The broker refuses client victim", StringComparison.Ordinal));
        Assert.Single(log.Errors, line => line.Contains("Check its access rights", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Nobody_takes_anothers_client_id()
    {
        await using var thief = await ConnectAsync("attacker", clientId: "victim");

        Assert.False(thief.IsConnected);
    }

    private protected override async Task<int> StartAsync()
    {
        var list = Identities["access.json"];
        await File.WriteAllTextAsync(list, AccessWriters.All["embedded"].Write(Rules));
        _broker = await EmbeddedBroker.StartAsync(
            new EmbeddedBrokerOptions
            {
                CaFile = Identities.CaFile,
                CertificateFile = Identities.Broker.Certificate,
                KeyFile = Identities.Broker.Key,
                Access = AccessList.Read(list),
            }
        );
        return _broker.Port;
    }

    private protected override Task StopAsync() => _broker?.DisposeAsync().AsTask() ?? Task.CompletedTask;
}

/// <summary>The same rights at the embedded broker for users with passwords, in the place of certificates.</summary>
[Trait("group", "broker")]
public sealed class EmbeddedPasswordTests : AccessContract
{
    // Hashing a password is slow on purpose, so all tests begin with one file.
    private static string? s_passwords;

    private EmbeddedBroker? _broker;

    private protected override bool HasPasswords => true;

    [Theory]
    [InlineData("victim", "attacker's")]
    [InlineData("victim", "")]
    [InlineData("nobody", "victim's")]
    public async Task A_password_that_is_not_the_users_own_lets_nobody_in(string user, string password)
    {
        await File.WriteAllTextAsync(Identities[user], password);
        await using var thief = await ConnectAsync(user);

        Assert.False(thief.IsConnected);
    }

    [Fact]
    public async Task Who_has_a_certificate_needs_no_password_and_who_has_neither_is_nobody()
    {
        // Set before every test.
        await using var shows = await AccessBench.ConnectAsync(Identities.OptionsOf("victim", _broker!.Port), "victim", Version);
        await using var shy = await AccessBench.ConnectAsync(Identities.OptionsOf(null, _broker.Port), "victim", Version);

        Assert.Equal((true, false), (shows.IsConnected, shy.IsConnected));
    }

    [Fact]
    public async Task A_changed_password_holds_from_the_next_connect_on()
    {
        await using (var former = await ConnectAsync("victim"))
        {
            Assert.True(former.IsConnected);
        }

        new PasswordBook(Identities["passwords"]).Set("victim", "another");
        await using var late = await ConnectAsync("victim");
        await File.WriteAllTextAsync(Identities["victim"], "another");
        await using var told = await ConnectAsync("victim");

        Assert.Equal((false, true), (late.IsConnected, told.IsConnected));
    }

    [Theory]
    [InlineData("victim")]
    [InlineData("victim:secret")]
    [InlineData("victim:$6$aaaa$bbbb")]
    [InlineData("victim:$7$0$aaaa$bbbb")]
    [InlineData("victim:$7$1$?$?")]
    public async Task A_file_that_holds_something_else_is_refused_at_the_start(string line)
    {
        await File.WriteAllTextAsync(Identities["bad"], line);

        var failure = await Assert.ThrowsAsync<ChannelException>(() =>
            EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions { PasswordFile = Identities["bad"] })
        );

        Assert.Contains($"{Identities["bad"]}:1 does not have the form NAME:", failure.Message, StringComparison.Ordinal);
    }

    private protected override async Task<int> StartAsync()
    {
        await File.WriteAllTextAsync(Identities["passwords"], s_passwords ??= HashPasswords());
        foreach (var user in Rules.Users)
        {
            await File.WriteAllTextAsync(Identities[user.User], $"{user.User}'s\n");
        }

        _broker = await EmbeddedBroker.StartAsync(
            new EmbeddedBrokerOptions
            {
                CaFile = Identities.CaFile,
                CertificateFile = Identities.Broker.Certificate,
                KeyFile = Identities.Broker.Key,
                PasswordFile = Identities["passwords"],
                Access = Rules,
            }
        );
        return _broker.Port;
    }

    private protected override Task StopAsync() => _broker?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    private string HashPasswords()
    {
        var book = new PasswordBook(Identities["passwords"]);
        foreach (var user in Rules.Users)
        {
            book.Set(user.User, $"{user.User}'s");
        }

        return File.ReadAllText(Identities["passwords"]);
    }
}

/// <summary>The rights given to a running RabbitMQ by its management plugin, to users that show certificates.</summary>
[Collection(nameof(SharedRabbitMq))]
[Trait("group", "all")]
public sealed class RabbitMqAccessTests(SharedRabbitMq rabbit) : AccessContract
{
    private protected override TestIdentities Identities => rabbit.Identities;

    private protected override bool IsShared => true;

    private protected override MqttProtocolVersion Version => MqttProtocolVersion.V311;

    [Fact]
    public async Task An_administrator_with_another_password_is_told_so()
    {
        var failure = await Assert.ThrowsAsync<ChannelException>(() => rabbit.ApplyAsync(Rules, "guess"));

        Assert.Matches(
            "^cannot set rights through RabbitMQ's management at http://127.0.0.1:.* \\(it does not accept guest: "
                + "use a user with the tag administrator, and its password file\\)$",
            failure.Message
        );
    }

    [Fact]
    public async Task Rights_that_are_taken_away_are_gone_at_the_next_connect()
    {
        await rabbit.ApplyAsync(
            new([.. Rules.Users.Where(user => user.User != "victim"), new UserAccess("victim", ["flameedge/fleet/victim/event"], [])])
        );
        await using var observer = await ConnectAsync("observer");
        await observer.SubscribeAsync("#");

        await using (var victim = await ConnectAsync("victim"))
        {
            await victim.PublishAsync("flameedge/fleet/victim/state", "no more");
        }

        await using var again = await ConnectAsync("victim");
        await again.PublishAsync("flameedge/fleet/victim/event", "still");
        await observer.UntilAsync("still");
        Assert.DoesNotContain(observer.Received, message => message.Text == "no more");
    }

    [Fact]
    public async Task Only_users_that_FlameEdge_made_are_deleted_and_their_connections_end()
    {
        await using var store = rabbit.Connect();
        var retired = new AccessList([.. AccessRules.For(new AccessRequest { Agents = [new("retired")] }).Users]);
        Assert.Empty(await store.GiveAsync(retired.Users, CancellationToken.None));
        if (!File.Exists(Identities.FilesOf("retired").Certificate))
        {
            Identities.Issue("retired");
        }

        await using var connected = await ConnectAsync("retired");
        Assert.True(connected.IsConnected);
        var difference = AccessDifference.Of(Rules, await store.ReadAsync(Rules, CancellationToken.None));
        Assert.Equal(["retired"], difference.Unlisted.Select(user => user.Access.User));
        Assert.Empty(difference.Lines);

        Assert.Empty(await store.DeleteAsync(["retired"], CancellationToken.None));

        await connected.UntilAsync("thrown out", mayBeThrownOut: true);
        await using var again = await ConnectAsync("retired");
        Assert.False(again.IsConnected);
        Assert.Empty(AccessDifference.Of(Rules, await store.ReadAsync(Rules, CancellationToken.None)).Unlisted);
    }

    private protected override async Task<int> StartAsync()
    {
        Assert.Empty(await rabbit.ApplyAsync(Rules));
        return rabbit.Node!.TlsPort; // Started by the fixture.
    }

    private protected override Task StopAsync() => Task.CompletedTask;
}

/// <summary>The rights read by a running NATS server, whose users are certificates' subjects.</summary>
[Trait("group", "all")]
public sealed class NatsAccessTests : AccessContract
{
    private NatsServer? _broker;

    private protected override MqttProtocolVersion Version => MqttProtocolVersion.V311;

    private protected override async Task<int> StartAsync()
    {
        _broker = await NatsServer.StartAsync(Identities.Broker);
        await _broker.ReloadAsync(AccessWriters.All["nats"].Write(Rules));
        return _broker.Port;
    }

    private protected override Task StopAsync() => _broker?.DisposeAsync().AsTask() ?? Task.CompletedTask;
}
