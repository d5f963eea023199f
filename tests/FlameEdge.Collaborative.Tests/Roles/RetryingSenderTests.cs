using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tests.Collaborative.Roles;

[Collection(VirtualClock.Alone)]
public sealed class RetryingSenderTests
{
    private static readonly WorkerId s_worker = new("site_1");
    private readonly VirtualClock _time = new();
    private readonly Lines _log = new();

    [Fact]
    public async Task An_unexpected_error_is_logged_and_the_next_message_is_sent()
    {
        await using var channel = new FailingChannel(static () => new NotSupportedException("injected"));
        await using var sender = new RetryingSender(_time, _log);

        Post(sender, channel, TimeSpan.FromMinutes(1));

        await Eventually.HoldsAsync(() => channel.Rounds.Contains(2));
        Assert.Equal([1, 2], channel.Rounds);
        Assert.Contains("injected", Assert.Single(_log.Texts), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_message_is_repeated_until_its_time_is_over_and_then_the_next_is_sent()
    {
        await using var channel = new FailingChannel(static () => new ChannelException("away"));
        await using var sender = new RetryingSender(_time, _log);

        Post(sender, channel, TimeSpan.FromMinutes(1));
        await Eventually.HoldsAsync(() => !channel.Rounds.IsEmpty);
        await _time.PassUntilAsync(() => channel.Rounds.Contains(2));

        Assert.Contains("was not delivered: away", Assert.Single(_log.Texts), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Finishing_gives_up_when_its_time_is_over()
    {
        await using var channel = new FailingChannel(static () => new ChannelException("away"));
        await using var sender = new RetryingSender(_time, _log);
        Post(sender, channel, TimeSpan.FromDays(1));

        var finishing = sender.FinishAsync(TimeSpan.FromSeconds(5));
        Assert.False(finishing.IsCompleted);
        _time.Advance(TimeSpan.FromSeconds(5));

        await Eventually.HoldsAsync(() => finishing.IsCompletedSuccessfully);
        Assert.DoesNotContain(2, channel.Rounds);
    }

    private static void Post(RetryingSender sender, IChannel channel, TimeSpan limit)
    {
        sender.Post(channel, s_worker, new Message { Kind = MessageKind.Look, Round = 1 }, limit);
        sender.Post(channel, s_worker, new Message { Kind = MessageKind.Look, Round = 2 }, limit);
    }

    /// <summary>Notes the round of each attempt, and fails for round 1.</summary>
    private sealed class FailingChannel(Func<Exception> error) : IChannel
    {
        public ConcurrentQueue<int> Rounds { get; } = [];

        public ChannelEndpoint Endpoint => throw new NotSupportedException();

        public IReadOnlyList<Peer> Peers => [];

        public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
        {
            Rounds.Enqueue(message.Round);
            return message.Round == 1 ? Task.FromException(error()) : Task.CompletedTask;
        }

        public Task JoinAsync(PeerCard card, CancellationToken cancellationToken) => Task.CompletedTask;

        public Task LeaveAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) => Task.CompletedTask;

        public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) => AsyncEnumerable.Empty<ChannelEvent>();

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }

    private sealed class Lines : ILogger
    {
        public ConcurrentQueue<string> Texts { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => Texts.Enqueue(formatter(state, exception));
    }
}
