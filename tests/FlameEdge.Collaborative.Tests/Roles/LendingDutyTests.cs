using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Tests.Collaborative.Live;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>A live site and a neighbour of whom only the messages are there.</summary>
public sealed class LendingDutyTests : IAsyncLifetime
{
    private static readonly WorkerId s_neighbour = new("site_1");
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly RecordingObserver _observer = new();
    private readonly MemoryChannelBackend _backend = new(new());
    private readonly ComputeGate _compute = new(1);
    private readonly SharedSite _site = LiveSites.Make("site_0");
    private readonly PortableRandom _random = new(1);
    private ScriptedSite? _neighbour;
    private IChannel? _theirs;
    private SiteSender? _outbox;
    private LendingDuty? _duty;
    private int _place;

    public async ValueTask InitializeAsync()
    {
        var plan = Expansion.Expand(JobTexts.Sound(CanoeJobs.OfCorners("lending", "memory", "\"rows-0\", \"rows-1\"")));
        var worker = plan.Workers[0];
        var channel = new ChannelName("packet");
        var packets = await _backend.OpenAsync(
            new ChannelEndpoint
            {
                Job = plan.Job.Name,
                Channel = channel,
                Group = GroupName.Default,
                Self = worker.Id,
                Agent = worker.RunsOn,
                Role = worker.Role,
                OtherRole = worker.Role,
                Incarnation = 1,
                Placement = new Dictionary<WorkerId, AgentId> { [s_neighbour] = plan.Find(s_neighbour)!.RunsOn }, // The job has two sites.
            },
            TestContext.Current.CancellationToken
        );
        var context = new RoleContext
        {
            Plan = plan,
            Worker = worker,
            Channels = new Dictionary<ChannelName, IChannel> { [channel] = packets },
            Engine = new SoftmaxEngine(),
            Compute = _compute,
            Training = plan.Job.TrainingOf(worker.Role),
            LoadAsync = static (dataset, _) => throw new InvalidOperationException($"{dataset}"),
            State = new MemoryStateStore(),
            Time = _time,
            Observer = _observer,
            Logger = NullLogger.Instance,
        };
        _neighbour = new(plan, _backend, s_neighbour);
        _theirs = await _neighbour.JoinAsync("packet", "site");
        await packets.JoinAsync(new PeerCard(0), TestContext.Current.CancellationToken);
        _outbox = new(context);
        _duty = new(context, _site, LiveSites.SetupOf("site_0"), new SiteEvents(context, LiveSites.Classes), _outbox, packets);
    }

    public async ValueTask DisposeAsync()
    {
        await _outbox!.DisposeAsync(); // All are there since the start.
        await _neighbour!.DisposeAsync();
        await _backend.DisposeAsync();
        _compute.Dispose();
    }

    [Fact]
    public async Task A_model_that_was_asked_for_is_borrowed()
    {
        var number = await AskAsync();

        _duty!.Receive(s_neighbour, Loan(number, Model()), 0);

        Assert.Equal(["site_1"], _site.Lenders);
        Assert.InRange(_duty.BytesToday, 50, 1000);
    }

    [Fact]
    public async Task A_site_asks_a_hundred_times_a_day_and_again_on_the_next()
    {
        for (var wish = 0; wish < 100; wish++)
        {
            _duty!.Receive(s_neighbour, Loan(await AskAsync(), Model()), 0);
        }

        Change();
        _duty!.Ask(0);
        Assert.Equal(100, Asked);
        _time.Advance(TimeSpan.FromDays(1));
        Assert.Equal(0, _duty.BytesToday);
        _duty.Ask(0);
        Assert.Equal(101, Asked);
    }

    [Fact]
    public async Task An_answer_that_nobody_asked_for_is_refused()
    {
        Assert.Contains("this site has not asked it for a model", Refusal(s_neighbour, Loan(1, Model())), StringComparison.Ordinal);

        var number = await AskAsync();
        Refusal(s_neighbour, Loan(number + 1, Model()));
        Refusal(new("site_2"), Loan(number, Model()));
        Assert.Empty(_site.Lenders);

        _duty!.Receive(s_neighbour, Loan(number, Model()), 0);
        Refusal(s_neighbour, Loan(number, Model())); // Once is enough.
    }

    [Fact]
    public async Task A_model_for_other_classes_values_or_features_is_refused()
    {
        ModelPacket[] wrong = [Model() with { LabelIds = [1, 2] }, Model() with { InputContract = 1 }, Model(features: 4)];
        foreach (var model in wrong)
        {
            Assert.Contains("other values or classes", Refusal(s_neighbour, Loan(await AskAsync(), model)), StringComparison.Ordinal);
        }

        Assert.Empty(_site.Lenders);
        Assert.Equal(0, _duty!.BytesToday);
    }

    [Fact]
    public async Task A_neighbour_that_asks_gets_an_answer_and_no_model_where_none_is_closer()
    {
        _duty!.Answer(
            s_neighbour,
            new Message { Kind = MessageKind.Wish, Head = WishMessage.Write(7, new(Conditions.Of([0, 0, 0]), 1)) },
            0
        );

        var (number, wish) = WishMessage.Read(await ScriptedSite.NextAsync(_theirs!, MessageKind.Loan), 3); // There since the start.
        Assert.Equal(7u, number);
        Assert.Empty(wish.Conditions.Means);
    }

    private int Asked => _observer.Events.Count(static entry => CanoeEvent.Read(entry.Event.Json.Span)!.Event == "request");

    private static ModelPacket Model(int features = 3) =>
        ModelPacket.Of(
            DenseNetwork.Drawn(5, [features, 16, 2]),
            0,
            LiveSites.SetupOf("site_1").InputContract,
            [.. LiveSites.Classes.Select(FlameEdge.Collaborative.SiteSetup.LabelId)]
        );

    private static Message Loan(uint number, ModelPacket model) =>
        new()
        {
            Kind = MessageKind.Loan,
            Head = WishMessage.Write(number, new(Conditions.Of([0, -7, 0]), 0)),
            Body = new ReadOnlySequence<byte>(PacketWriter.Write(model)),
        };

    private string Refusal(WorkerId from, Message message) =>
        Assert.Throws<PayloadException>(() => _duty!.Receive(from, message, 0)).Message;

    // Its data never stay as they are, so no model is ever close.
    private void Change()
    {
        _place++;
        for (var row = 0; row < 60; row++)
        {
            _site.See(LiveSites.Draw(_random, _place % 7).Row);
        }
    }

    // After a refusal it waits for more rows.
    private async Task<uint> AskAsync()
    {
        for (var before = Asked; Asked == before; )
        {
            Change();
            _duty!.Ask(0);
        }

        return await NextAsync();
    }

    private async Task<uint> NextAsync() => WishMessage.Read(await ScriptedSite.NextAsync(_theirs!, MessageKind.Wish), 3).Number;
}
