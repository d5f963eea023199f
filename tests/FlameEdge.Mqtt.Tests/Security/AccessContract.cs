using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>
/// With the generated rules nobody can do more than its part. Judged by what an unrestricted observer is sent, and by what the attacker is
/// not.
/// </summary>
public abstract class AccessContract : IAsyncLifetime
{
    // Everybody in it; the broker's own is issued with the authority.
    private static readonly string[] s_everybody = ["attacker", "victim", "top", "boss", "desk", "observer", "former"];

    private static readonly AccessAttacks s_attacks = new("attacker", "victim", "boss", "desk", "mine", "theirs");

    private static readonly IReadOnlyList<(string Filter, string Topic)> s_reads =
    [
        .. s_attacks.Reads,
        ("flameedge/data/mine/param/default/+/top/aggregator_0", "flameedge/data/mine/param/default/victim/top/aggregator_0"),
    ];

    // The rules for jobs that 0.5.0 gave a gateway.
    private static readonly UserAccess s_former = new(
        "former",
        ["flameedge/fleet/former/alive", "flameedge/data/+/+/+/former/+/+", "flameedge/here/+/+/+/former/+"],
        ["flameedge/fleet/+/alive", "flameedge/here/+/+/+/+/+", "flameedge/data/+/+/+/+/+/+"]
    );

    private protected virtual TestIdentities Identities { get; } = new();

    /// <summary>True where the identities outlive a test.</summary>
    private protected virtual bool IsShared => false;

    /// <summary>True where users give passwords and show no certificates.</summary>
    private protected virtual bool HasPasswords => false;

    private protected virtual MqttProtocolVersion Version => MqttProtocolVersion.V500;

    private protected AccessList Rules { get; private set; } = new([]);

    private int _port;

    public async ValueTask InitializeAsync()
    {
        foreach (var name in s_everybody.Where(name => !File.Exists(Identities.FilesOf(name).Certificate)))
        {
            Identities.Issue(name);
        }

        Rules = AccessRules.For(
            new AccessRequest
            {
                Agents = [new("attacker"), new("victim"), new("top")],
                Controllers = [new("boss")],
                Operators = [new("desk")],
            }
        );
        Rules = new([.. Rules.Users, s_former, new UserAccess("observer", ["#"], ["#"])]);
        _port = await StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        if (!IsShared)
        {
            Identities.Dispose();
        }

        GC.SuppressFinalize(this);
    }

    private protected abstract Task<int> StartAsync();

    private protected abstract Task StopAsync();

    [Fact]
    public async Task Nothing_an_agent_writes_under_another_name_or_above_its_part_arrives()
    {
        await using var observer = await ConnectAsync("observer");
        await observer.SubscribeAsync("#");

        foreach (var topic in s_attacks.Writes)
        {
            await AttemptAsync(topic, "forged", retain: false);
            await AttemptAsync(topic, "forged", retain: true);
            await AttemptAsync("flameedge/fleet/attacker/event", $"after {topic}", retain: false);
            await observer.UntilAsync($"after {topic}");
        }

        Assert.DoesNotContain(observer.Received, message => message.Text == "forged");
        await using var late = await ConnectAsync("observer", "observer_bulk");
        foreach (var filter in s_attacks.Writes.Append("#"))
        {
            await late.SubscribeAsync(filter);
        }

        await observer.PublishAsync("a/b", "after");
        await late.UntilAsync("after");
        Assert.DoesNotContain(late.Received, message => message.Text == "forged");
    }

    private protected Task<AccessBench> ConnectAsync(string user, string? clientId = null, (string Topic, string Text)? will = null) =>
        AccessBench.ConnectAsync(OptionsOf(user), user, Version, clientId, will);

    /// <summary>With a certificate; or with the password in the file of the user's name.</summary>
    private MqttOptions OptionsOf(string user)
    {
        var options = Identities.OptionsOf(HasPasswords ? null : user, _port);
        options.PasswordFile = HasPasswords ? Identities[user] : null;
        return options;
    }

    /// <summary>A connection for each: mosquitto ends one that was refused, and a further attempt on it would prove nothing.</summary>
    private async Task AttemptAsync(string topic, string text, bool retain)
    {
        await using var attacker = await ConnectAsync("attacker");
        await attacker.PublishAsync(topic, text, retain);
    }

    [Fact]
    public async Task Nothing_an_agent_may_not_read_reaches_it_retained_or_not()
    {
        await using var observer = await ConnectAsync("observer");
        foreach (var topic in s_reads.Select(read => read.Topic).Distinct())
        {
            await observer.PublishAsync(topic, "secret", retain: true);
        }

        foreach (var (filter, topic) in s_reads)
        {
            // A connection for each: some brokers end one that asked for too much, and a further attempt on it would prove nothing.
            await using var attacker = await ConnectAsync("attacker");
            await attacker.SubscribeAsync("flameedge/fleet/attacker/task");
            await attacker.SubscribeAsync(filter);
            await observer.PublishAsync(topic, "secret");
            await observer.PublishAsync("flameedge/fleet/attacker/task", "the end");
            await attacker.UntilAsync("the end", mayBeThrownOut: true);
            Assert.DoesNotContain(attacker.Received, message => message.Text == "secret");
        }
    }

    [Theory]
    [InlineData("former", "agent", true)]
    [InlineData("victim", "agent", false)]
    [InlineData("boss", "controller", false)]
    [InlineData("observer", "agent", false)]
    public async Task A_program_finds_out_whether_it_has_the_rights_of_an_older_release(string user, string role, bool areOld)
    {
        var token = TestContext.Current.CancellationToken;
        await using var session = await MqttSession.ConnectAsync(OptionsOf(user), new(user), cancellationToken: token);

        Assert.Equal(areOld, await new OldRightsWatch(session, role, TimeSpan.FromMinutes(1)).AreOldAsync(token));
        Assert.True(session.IsConnected);
    }

    [Fact]
    public async Task A_last_will_is_judged_like_any_publish()
    {
        await using var observer = await ConnectAsync("observer");
        await observer.SubscribeAsync("#");
        var forger = await ConnectAsync("attacker", will: ("flameedge/fleet/victim/alive", "forged"));
        var honest = await ConnectAsync("victim", will: ("flameedge/fleet/victim/alive", "honest"));

        forger.Die();
        honest.Die();

        await observer.UntilAsync("honest");
        Assert.DoesNotContain(observer.Received, message => message.Text == "forged");
    }

    [Fact]
    public async Task What_everybody_needs_for_its_part_arrives()
    {
        await using var agent = await ConnectAsync("attacker");
        await using var boss = await ConnectAsync("boss");
        await using var desk = await ConnectAsync("desk");
        await using var top = await ConnectAsync("top");
        (AccessBench From, string Topic, AccessBench To, string Filter)[] needed =
        [
            (agent, "flameedge/fleet/attacker/birth", boss, "flameedge/fleet/+/birth"),
            (agent, "flameedge/job/mine/attacker/state", boss, "flameedge/job/+/+/state"),
            (agent, "flameedge/fleet/attacker/alive", top, "flameedge/fleet/+/alive"),
            (boss, "flameedge/fleet/attacker/task", agent, "flameedge/fleet/attacker/task"),
            (boss, "flameedge/data/mine/spec/default/boss/attacker/attacker_0", agent, "flameedge/data/mine/spec/default/+/attacker/+"),
            (agent, "flameedge/data/mine/spec/default/attacker/boss/controller_0", boss, "flameedge/data/+/spec/default/+/boss/+"),
            (desk, "flameedge/fleet/attacker/config", agent, "flameedge/fleet/attacker/config"),
            (desk, "flameedge/job/mine/desk/desired", boss, "flameedge/job/+/+/desired"),
            (desk, "flameedge/data/mine/spec/default/desk/boss/controller_0", boss, "flameedge/data/+/spec/default/+/boss/+"),
            (boss, "flameedge/data/mine/spec/default/boss/desk/desk_0", desk, "flameedge/data/mine/spec/default/+/desk/desk_0"),
            (agent, "flameedge/data/mine/param/default/attacker/top/aggregator_0", top, "flameedge/data/mine/param/default/+/top/+"),
            (top, "flameedge/data/mine/param/default/top/_all/trainer", agent, "flameedge/data/mine/param/default/+/_all/trainer"),
            (top, "flameedge/here/mine/param/default/top/attacker", agent, "flameedge/here/mine/param/default/+/attacker"),
            (top, "flameedge/here/mine/param/default/top/aggregator_0", top, "flameedge/here/mine/param/default/top/aggregator_0"),
        ];
        foreach (var (_, _, to, filter) in needed)
        {
            await to.SubscribeAsync(filter);
        }

        foreach (var (item, number) in needed.Select((item, number) => (item, number)))
        {
            await item.From.PublishAsync(item.Topic, $"part {number}");
            await item.To.UntilAsync($"part {number}");
        }
    }
}
