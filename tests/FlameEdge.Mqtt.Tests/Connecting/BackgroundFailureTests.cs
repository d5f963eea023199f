using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>The loops of a session continue after their work has failed. An unexpected error is logged.</summary>
[Collection(VirtualClock.Alone)]
public sealed class BackgroundFailureTests : IAsyncDisposable
{
    private readonly VirtualClock _time = new();
    private readonly TestLog _log = new();
    private readonly TaskGroup _tasks;
    private int _calls;

    public BackgroundFailureTests() => _tasks = new TaskGroup(FailureLog.Of(Logger, "The test"));

    private ILogger Logger => _log.CreateLogger("test");

    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        _log.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Retained_messages_are_repeated_after_a_failure(bool isRefusal)
    {
        var originals = new RetainedOriginals();
        originals.Keep("topic", [1]);
        var poster = new RetainedPoster(originals, (_, _, _) => FailOnceAsync(isRefusal), _time, Logger, _tasks);
        poster.Start();

        poster.Repeat("topic");
        poster.Repeat("topic");

        await RequireSecondCallAsync(isRefusal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Missing_messages_are_asked_for_after_a_failure(bool isRefusal)
    {
        await using var recheck = new RetainedRecheck(_ => FailOnceAsync(isRefusal), static () => true, _time, Logger);

        recheck.Start();

        await RequireSecondCallAsync(isRefusal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_next_connection_posts_the_state_after_a_failure(bool isRefusal)
    {
        var will = new StateWill(new("edge-1"), _ => FailOnceAsync(isRefusal), _time, _tasks);
        will.Connected();
        await Eventually.HoldsAsync(() => Volatile.Read(ref _calls) == 1);

        will.Connected();

        await RequireSecondCallAsync(isRefusal);
    }

    [Fact]
    public async Task A_refused_topic_is_tried_again_after_a_failure()
    {
        var pause = TimeSpan.FromSeconds(1);
        var retries = new RetryLater(pause, pause, (_, _) => FailOnceAsync(isRefusal: false), _time, _tasks);

        retries.Add("topic");

        await RequireSecondCallAsync(isRefusal: false);
    }

    private Task<bool> FailOnceAsync(bool isRefusal) =>
        Interlocked.Increment(ref _calls) > 1
            ? Task.FromResult(true)
            : Task.FromException<bool>(isRefusal ? new ChannelException("refused") : new NotSupportedException("injected"));

    private async Task RequireSecondCallAsync(bool isRefusal)
    {
        await _time.PassUntilAsync(() => Volatile.Read(ref _calls) >= 2);
        Assert.Equal(isRefusal ? 0 : 1, _log.Errors.Count(static line => line.Contains("injected", StringComparison.Ordinal)));
    }
}
