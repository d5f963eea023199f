using System.Diagnostics.Metrics;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Mqtt.Tests.Security;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Tests.Renewal;

/// <summary>Renewals through mosquitto. The certificates of the agents and of the controller have 5 of 30 days left.</summary>
[Trait("group", "broker")]
public sealed class BrokerRenewalTests : IAsyncLifetime
{
    // The lines of the released rights that matter here: press-1 may run any job, press-2 only one.
    private const string ReleasedRights = """
        pattern readwrite flameedge/fleet/%u/alive
        pattern write flameedge/fleet/%u/state
        user press-1
        topic write flameedge/here/+/+/+/press-1/+
        topic read flameedge/here/+/+/+/+/+
        user press-2
        topic write flameedge/here/+/+/+/press-2/+
        topic read flameedge/here/my-job/spec/default/+/+
        user boss
        topic write flameedge/here/+/+/+/+/+
        topic write flameedge/fleet/+/task
        topic read flameedge/here/#
        user desk
        topic write flameedge/here/+/spec/default/desk/+
        topic read flameedge/here/#
        topic read flameedge/fleet/#

        """;

    private readonly TestIdentities _identities = new();
    private readonly TestLog _log = new();
    private Mosquitto? _broker;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private RenewalAuthority Authority => new(_identities["identity"], TimeProvider.System);

    public async ValueTask InitializeAsync()
    {
        _identities.Issue("desk");
        foreach (var name in new[] { "press-1", "press-2", "boss" })
        {
            var identity = _identities.AuthorityAt(daysAgo: 25).Issue(new(name));
            File.Copy(identity.CertificateFile, _identities[$"{name}.pem"]);
            File.Copy(identity.KeyFile!, _identities[$"{name}.key"]);
        }

        await File.WriteAllTextAsync(_identities["acl"], ReleasedRights, Token);
        _broker = await Mosquitto.StartAsync(
            new MosquittoSetup
            {
                Tls = _identities.Broker,
                AsksForCertificates = true,
                AclFile = _identities["acl"],
            }
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_broker is not null)
        {
            await _broker.DisposeAsync();
        }

        _log.Dispose();
        _identities.Dispose();
    }

    [Fact]
    public async Task Request_and_answer_wait_at_the_broker_for_the_side_that_is_away()
    {
        await using var desk = await MqttSession.ConnectAsync(
            _identities.OptionsOf("desk", _broker!.Port),
            new AgentId("desk"),
            cancellationToken: Token
        );
        await using (await ConnectAsync("press-1"))
        {
            await UntilAsync(desk, member => member.IsAsking);
        }

        var board = new CertificateBoard(desk);
        await Eventually.HoldsAsync(async () =>
        {
            await board.ReadAsync([], Eventually.Limit, Token);
            return board.Members.Count == 1;
        });
        await board.SendAsync("press-1", Authority.Answer("press-1", board.Members[0].Request.Span, isRetired: false)!, Token);
        await using var press = await ConnectAsync("press-1");

        var renewed = await UntilAsync(desk, member => !member.IsAsking);
        Assert.Equal(_identities.Authority.Folder.Find("press-1")!.Expires, renewed.Life.Until);
        Assert.False(renewed.Life.EndsSoon(TimeProvider.System.GetUtcNow()));
    }

    [Fact]
    public async Task A_controller_renews_its_own_certificate_and_signs_its_tasks_with_the_new_one()
    {
        await using var desk = await MqttSession.ConnectAsync(
            _identities.OptionsOf("desk", _broker!.Port),
            new AgentId("desk"),
            cancellationToken: Token
        );
        await using var boss = await ConnectAsync("boss");
        await boss.Bulletin.PostAsync(BulletinTopic.OfFleet(new("press-1"), BulletinKind.Task), "{}"u8.ToArray(), Token);
        await using var tasks = new TaskGroup(static _ => { }, Token);

        tasks.Add(new FleetRenewals(boss, Authority, static (_, _) => Task.FromResult(false)).RunAsync);

        await _log.UntilAsync(line => line.StartsWith("boss has renewed the certificate", StringComparison.Ordinal));
        using var renewed = boss.Connects.Credentials.Certificate()!;
        var shown = System.Text.Encoding.ASCII.GetBytes(Convert.ToBase64String(renewed.RawData));
        Assert.Equal(_identities.Authority.Folder.Find("boss")!.Serial, renewed.SerialNumber);
        Assert.True(
            await desk
                .Own.WatchAsync(["flameedge/fleet/press-1/task"], Token)
                .AnyAsync(task => task.Payload.Span.IndexOf(shown) >= 0, Token)
                .AsTask()
                .WaitAsync(Eventually.Limit, Token)
        );
    }

    [Fact]
    public async Task A_device_that_the_controller_has_retired_logs_the_reason()
    {
        await using var boss = await ConnectAsync("boss");
        await using var tasks = new TaskGroup(static _ => { }, Token);
        tasks.Add(new FleetRenewals(boss, Authority, static (name, _) => Task.FromResult(name == "press-1")).RunAsync);

        await using var press = await ConnectAsync("press-1");

        await _log.UntilAsync(line => line.Contains("boss refuses it: press-1 was retired", StringComparison.Ordinal));
        Assert.Contains(_log.Warnings, line => line.StartsWith("press-1 gets no new certificate: press-1 was", StringComparison.Ordinal));
        Assert.False(File.Exists(press.Connects.Credentials.Renewed!.Pair));
    }

    [Fact]
    public async Task A_device_whose_old_rights_hide_the_answer_reports_that_they_need_writing()
    {
        await using var desk = await MqttSession.ConnectAsync(
            _identities.OptionsOf("desk", _broker!.Port),
            new AgentId("desk"),
            cancellationToken: Token
        );
        var clock = new TestClock(TimeProvider.System.GetUtcNow());
        await using var press = await ConnectAsync("press-2", clock);

        await Eventually.HoldsAsync(() => clock.HasTimerOf(CertificateRenewal.LongestEcho));
        clock.Advance(CertificateRenewal.LongestEcho);

        var member = await UntilAsync(desk, member => member.Problem is not null);
        Assert.Contains("write the rights again", member.Problem, StringComparison.Ordinal);
        Assert.Contains(_log.Warnings, line => line.Contains("write the rights again", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Only_the_topic_of_a_note_adds_or_removes_a_member()
    {
        var topics = new CertificateTopics("flameedge");
        var note = """{"from":"2027-01-01T00:00:00Z","until":"2027-01-31T00:00:00Z"}"""u8.ToArray();
        await using var boss = await MqttSession.ConnectAsync(
            _identities.OptionsOf("boss", _broker!.Port),
            new AgentId("boss"),
            cancellationToken: Token
        );
        var board = new CertificateBoard(boss);
        await using var tasks = new TaskGroup(static _ => { }, Token);
        tasks.Add(token => board.WatchAsync(onRequest: null, token));
        await boss.PublishAsync(topics.NoteOf("press-1"), note, retain: true, Token);
        await Eventually.HoldsAsync(() => board.Members.Count == 1);

        await boss.PublishAsync(topics.Of("press-1", "press-1"), ReadOnlyMemory<byte>.Empty, retain: true, Token);
        await boss.PublishAsync(topics.Of("press-2", "press-2"), note, retain: true, Token);
        await boss.PublishAsync(topics.NoteOf("press-3"), note, retain: true, Token);

        await Eventually.HoldsAsync(() => board.Members.Any(static member => member.Name == "press-3"));
        Assert.Equal(["press-1", "press-3"], board.Members.Select(static member => member.Name));
    }

    [Fact]
    public async Task A_controller_without_the_authority_measures_the_certificates()
    {
        await using var boss = await ConnectAsync("boss");
        await using var press = await ConnectAsync("press-1");
        await using var tasks = new TaskGroup(static _ => { }, Token);
        var figures = new Dictionary<string, double>(StringComparer.Ordinal);
        using var listener = new MeterListener();
        listener.InstrumentPublished = static (instrument, all) =>
        {
            if (instrument.Meter == FlameEdgeMeter.Meter && instrument.Name.Contains(".certificate.", StringComparison.Ordinal))
            {
                all.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<double>((instrument, value, _, _) => figures[instrument.Name] = value);
        listener.Start();

        tasks.Add(new FleetRenewals(boss, authority: null, static (_, _) => Task.FromResult(false)).RunAsync);

        await Eventually.HoldsAsync(() =>
        {
            listener.RecordObservableInstruments();
            return figures.Count == 2 && figures["flameedge.certificate.ending"] == 2;
        });
        Assert.InRange(TimeSpan.FromSeconds(figures["flameedge.certificate.remaining"]).TotalDays, 4.9, 5);
    }

    private static async Task<MemberCertificate> UntilAsync(MqttSession desk, Func<MemberCertificate, bool> fits)
    {
        var board = new CertificateBoard(desk);
        await using var tasks = new TaskGroup(static _ => { }, Token);
        tasks.Add(token => board.WatchAsync(onRequest: null, token));
        MemberCertificate? found = null;
        await Eventually.HoldsAsync(() => (found = board.Members.FirstOrDefault(fits)) is not null);
        return found!;
    }

    private Task<MqttSession> ConnectAsync(string name, TimeProvider? time = null)
    {
        var options = _identities.OptionsOf(name, _broker!.Port);
        options.CertificateFile = _identities[$"{name}.pem"];
        options.KeyFile = _identities[$"{name}.key"];
        options.RenewalFolder = _identities[$"{name}-state"];
        options.CredentialsCheck = TimeSpan.FromMilliseconds(50);
        return MqttSession.ConnectAsync(options, new AgentId(name), time, _log, Token);
    }
}
