using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Agent;

/// <summary>A worker that the broker keeps from its peers does not look as if it ran, and does not fail.</summary>
[Collection(VirtualClock.Alone)]
public sealed class BrokerObstacleTests : IAsyncLifetime
{
    private const string Trainer = "trainer_0";
    private readonly AgentBench _bench = new();

    public async ValueTask InitializeAsync()
    {
        var document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Runs.IsRunning(Trainer), "the trainer does not run");
    }

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task A_worker_waits_with_the_reason_while_models_cannot_reach_it()
    {
        _bench.Link.Obstacle = "the connection for models is down";
        await _bench.UntilAsync(() => _bench.Is(Trainer, WorkPhase.Waiting), "it does not wait");

        Assert.Equal("the connection for models is down", _bench.Report(Trainer)?.Reason);
        Assert.False(_bench.Runs.IsRunning(Trainer));

        _bench.Link.Obstacle = null;
        await _bench.UntilAsync(() => _bench.Is(Trainer, WorkPhase.Running), "it does not go on");
    }

    [Fact]
    [Trait("group", "all")]
    public void A_worker_whose_subscription_is_refused_for_now_tries_again_after_growing_pauses()
    {
        int[] pauses = [1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300];
        foreach (var seconds in pauses)
        {
            var started = _bench.Runs.Started(Trainer);
            _bench.Runs.FailOnce(Trainer, new ChannelException("the broker refuses a subscription") { IsTemporary = true });
            _bench.Time.Pass(TimeSpan.FromSeconds(seconds - 0.1));

            Assert.Equal(started, _bench.Runs.Started(Trainer));
            Assert.True(_bench.Is(Trainer, WorkPhase.Waiting));
            Assert.Equal("the broker refuses a subscription", _bench.Report(Trainer)?.Reason);

            _bench.Time.Pass(TimeSpan.FromSeconds(1));
            Assert.Equal(started + 1, _bench.Runs.Started(Trainer));
        }
    }
}
