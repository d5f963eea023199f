using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Hosting;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Among many Canoe sites, help needs no more than that the two sites watch each other.</summary>
/// <remarks>The sites fill the thread pool. Beside them, a transfer of another test could wait for a minute.</remarks>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class ManySitesTests
{
    private const int Sites = ManySites.Few + 1;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_site_is_helped_and_only_sites_that_have_written_to_each_other_watch_each_other(bool hasDirectory)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await using var fleet = new MqttFleet(new MqttOptions { Broker = broker.Uri }, TimeProvider.System, NullLoggerFactory.Instance);
        await using var backend = new OpenedChannels(fleet);
        var observer = new RecordingObserver();
        var run = new JobRunner(
            new JobSetup
            {
                Plan = PlanOf(hasDirectory),
                Roles = StandardRoles.Catalog(),
                Engines = [new SoftmaxEngine()],
                LoadAsync = static (spec, _) =>
                    Task.FromResult(Corners.Stream(spec.Id.Value, spec.Id.Value == "rows-0" ? [0, 1] : [0, 1, 2], after: 600)),
                State = new MemoryStateStore(),
                Backends = new Dictionary<string, IChannelBackend> { ["mqtt"] = backend },
                Observer = observer,
            }
        ).RunAsync(stopping.Token);

        await Eventually.HoldsAsync(() => run.IsCompleted || EventsOf(observer, "site_0").Any(static one => one.Accepted == true));
        var watched = backend
            .All.Where(static channel => channel.Endpoint.Channel.Value == "packet")
            .ToDictionary(static channel => channel.Endpoint.Self.Value, static channel => channel.Endpoint.Placement.Keys.ToList());
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);

        var helper = EventsOf(observer, "site_0").First(static one => one.Accepted == true).Peer!; // A verdict names its helper.
        Assert.Contains(new WorkerId("site_0"), watched[helper]);
        Assert.InRange(watched.Values.Sum(static peers => peers.Count), 2, Sites * (Sites - 1) / 4);
    }

    private static IEnumerable<CanoeEvent> EventsOf(RecordingObserver observer, string worker) =>
        observer
            .Events.Where(one => one.Worker.Value == worker)
            .Select(static one => CanoeEvent.Read(one.Event.Json.Span))
            .OfType<CanoeEvent>();

    private static JobPlan PlanOf(bool hasDirectory)
    {
        var datasets = string.Join(", ", Enumerable.Range(0, Sites).Select(static site => $"\"rows-{site}\""));
        var json = CanoeJobs.OfCorners("many", "mqtt", datasets, """ "batches": 100000, "batchesPerSecond": 10, """, hasDirectory);
        var found = new SpecProblems();
        var root = JsonSpecReader.Read(Encoding.UTF8.GetBytes(json), "job.json", found)!; // The text is sound.
        return Expansion.Expand(JobReader.Read(root, "/jobs", [], null, found)!);
    }

    private sealed class OpenedChannels(MqttFleet fleet) : IChannelBackend
    {
        public ConcurrentQueue<IChannel> All { get; } = new();

        public string Name => fleet.Name;

        public async ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken)
        {
            var channel = await fleet.OpenAsync(endpoint, cancellationToken);
            All.Enqueue(channel);
            return channel;
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
