using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>The controller's outbox at a broker that acknowledges late.</summary>
public sealed class TasksInFlightTests
{
    [Fact]
    public async Task Up_to_64_tasks_are_in_flight_and_the_state_of_the_job_follows_them()
    {
        var broker = new SlowBroker();
        var outbox = new ControllerOutbox(broker);
        List<BulletinTopic> topics =
        [
            .. Enumerable.Range(0, 100).Select(number => BulletinTopic.OfFleet(new AgentId(LargeFleet.Name(number)), BulletinKind.Task)),
            BulletinTopic.OfJob(new JobId("demo"), new AgentId("controller"), BulletinKind.State),
        ];
        topics.ForEach(topic => outbox.Post(topic, []));
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);

        // It runs on this thread until its first wait.
        var running = outbox.RunAsync(stopping.Token);
        Assert.Equal(topics.Take(64), broker.Received);
        broker.Acknowledged.SetResult();
        await Eventually.HoldsAsync(() => broker.Received.Count == topics.Count);

        Assert.Equal(topics, broker.Received);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private sealed class SlowBroker : IBulletin
    {
        public ConcurrentQueue<BulletinTopic> Received { get; } = new();

        public TaskCompletionSource Acknowledged { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken)
        {
            Received.Enqueue(topic);
            return Acknowledged.Task;
        }

        public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) => throw new NotSupportedException();

        public IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
