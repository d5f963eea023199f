using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Storing;

/// <summary>Updates that wait together share a commit, and no verdict leaves before it.</summary>
public sealed class SharedCommitTests : IAsyncDisposable
{
    private const int Trainers = 20;
    private readonly FullDiskStore _disk = new();
    private IReadOnlyCollection<string> _steps = [];

    public ValueTask DisposeAsync() => _disk.DisposeAsync();

    [Fact]
    public async Task Twenty_small_updates_cost_one_commit_and_no_file()
    {
        _disk.RefusesBlobs = true;

        await CollectAsync(values: 100);

        Assert.Equal(["commit 20", .. Enumerable.Repeat("verdict", Trainers)], _steps);
    }

    [Fact]
    public async Task Twenty_updates_below_1_MiB_share_a_commit_too()
    {
        await CollectAsync(values: 5000);

        Assert.Equal(["commit 20", .. Enumerable.Repeat("verdict", Trainers)], _steps);
    }

    [Fact]
    public async Task Each_large_update_is_stored_and_confirmed_at_once()
    {
        await CollectAsync(values: 263_000);

        Assert.Equal(Enumerable.Repeat<string[]>(["commit 1", "verdict"], Trainers).SelectMany(steps => steps), _steps);
    }

    [Fact]
    public async Task A_repeated_update_is_not_confirmed_before_the_commit_either()
    {
        await CollectAsync(values: 100, copies: 2);

        // The round ends with the first copy of the last update.
        Assert.Equal(["commit 20", .. Enumerable.Repeat("verdict", (2 * Trainers) - 1)], _steps);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(5000)]
    [InlineData(263_000)]
    public async Task A_full_disk_confirms_nothing(int values)
    {
        _disk.RefusesCommits = true;

        await Assert.ThrowsAsync<StateException>(() => CollectAsync(values));

        Assert.Empty(_steps);
    }

    private static MessageArrived UpdateOf(WorkerId trainer, ParameterLayout layout)
    {
        var body = new ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(layout, new float[layout.Length], body);
        var head = FederatedJson.Write(
            new UpdateHead
            {
                Run = "run",
                Base = "base",
                Samples = 4,
            },
            FederatedJson.Default.UpdateHead
        );
        return new(
            trainer,
            1,
            new Message
            {
                Kind = MessageKind.Update,
                Round = 1,
                Head = head,
                Body = new(body.WrittenMemory),
            }
        );
    }

    private async Task CollectAsync(int values, int copies = 1)
    {
        var stop = TestContext.Current.CancellationToken;
        var layout = ParameterLayout.Of([("w", [values], ParameterKind.Trainable)]);
        var trainers = Enumerable.Range(0, Trainers).Select(number => new WorkerId($"trainer_{number}")).ToList();
        await using var backend = new MemoryChannelBackend(new MemoryHub());
        await using var unused = new MemoryStateStore();
        var plan = TestJobs.Flat(Trainers, new RoundSpec { Count = 1 }, new TrainingSpec());
        var context = await LoneWorker.ContextAsync(backend, plan, new("aggregator_0"), new("trainer"), unused, time: new TestClock());
        ChannelEvent[] events =
        [
            .. trainers.Select(trainer => new PeerJoined(new Peer(trainer, 1, new PeerCard(4)))),
            .. trainers.SelectMany(trainer => Enumerable.Repeat(UpdateOf(trainer, layout), copies)),
        ];
        await using var channel = new QueuedChannel(context.Channels[new("param")].Endpoint, events, _disk);
        _steps = channel.Steps;
        await using var inbox = new ChannelInbox(channel, context.Time);
        await using var collector = new RoundCollector(context with { State = channel }, inbox);
        await channel.Queued.WaitAsync(stop);

        var terms = new RoundTerms("run", 1, "base", SumStep.For(100, 10));
        var round = await collector.CollectAsync(terms, OutgoingModel.Complete("base", default), layout, TimeSpan.FromMinutes(1), 1, stop);

        Assert.Equal(Trainers, round.Counted.Count);
    }
}
