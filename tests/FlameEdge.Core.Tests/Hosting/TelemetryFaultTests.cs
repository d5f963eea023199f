using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>Faults of the agent must not look like faults of its devices.</summary>
public sealed class TelemetryFaultTests : IAsyncLifetime
{
    private readonly WatchedPlant _plant = new();

    public async ValueTask InitializeAsync() => await _plant.StartAsync();

    public ValueTask DisposeAsync() => _plant.DisposeAsync();

    [Fact]
    public async Task Devices_that_stop_sending_raise_an_alarm()
    {
        await _plant.PlayAsync(10);
        await _plant.PassAsync(100);

        Assert.NotEmpty(_plant.Alarms);
    }

    [Fact]
    public async Task With_a_full_disk_all_messages_are_read_and_their_rows_are_stored_later()
    {
        _plant.Disk.RefusesCommits = true;

        await _plant.PlayAsync(100);

        var status = await _plant.Collector.UntilAsync(static status => status.Messages == 4000);
        Assert.Equal((2000, $"rows are not stored: {FullDiskStore.Why}"), (status.Windows, status.Fault));
        Assert.Empty(_plant.Alarms);
        Assert.EndsWith(FullDiskStore.Why, Assert.Single(_plant.Log, static line => line.Contains("keeps its rows in memory")));

        _plant.Disk.RefusesCommits = false;
        await _plant.PlayAsync(35);

        await _plant.Collector.UntilAsync(static status => status.Fault is null);
        await using var restarted = new TelemetryCollector(new TestFeed(), _plant.Disk, _plant.Time, _plant.Log.Enqueue);
        await restarted.ApplyAsync([WatchedPlant.Settings], TestContext.Current.CancellationToken);
        Assert.InRange((await restarted.UntilAsync(static _ => true)).Rows, status.Rows, int.MaxValue);
    }

    [Fact]
    public async Task An_error_while_a_message_is_read_costs_only_this_message()
    {
        await _plant.Collector.FollowAsync(new("presses"), new FailingLearner(), withPast: false, TestContext.Current.CancellationToken);

        await _plant.PlayAsync(100);

        var status = await _plant.Collector.UntilAsync(static status => status.Messages == 4000);
        Assert.Equal(new("failed InvalidOperationException", 1), Assert.Single(status.DroppedByField));
        Assert.Empty(_plant.Alarms);
        Assert.Single(_plant.Log, static line => line.Contains("InvalidOperationException: injected"));
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData(true, "not collected: no right")]
    [InlineData(false, "not collected: InvalidOperationException")]
    public async Task A_failed_subscription_is_named_and_tried_again_and_no_device_counts_as_silent(bool isRefused, string fault)
    {
        await _plant.PlayAsync(10);
        _plant.Feed.Fault = isRefused ? new ChannelException("no right") : new InvalidOperationException("no right");
        _plant.Publish();
        await _plant.Collector.UntilAsync(status => status.Fault == fault);

        await _plant.PassAsync(100);
        _plant.Feed.Fault = null;
        await Eventually.HoldsAsync(async () =>
        {
            await _plant.PassAsync(1);
            return _plant.Collector.IsReading("presses");
        });
        await _plant.PlayAsync(89);

        Assert.Null((await _plant.Collector.UntilAsync(static status => status.Messages == 4000)).Fault);
        Assert.Empty(_plant.Alarms);
        Assert.Single(_plant.Log, static line => line.Contains("is not collected") && line.Contains("no right"));
    }

    [Fact]
    public async Task Messages_that_the_feed_has_lost_are_counted()
    {
        _plant.Feed.Publish(new TopicMessage("plant/press-1/data", """{"x":1,"state":"ok"}"""u8.ToArray()) { LostBefore = 7 });

        var status = await _plant.Collector.UntilAsync(static status => status.Messages == 1);

        Assert.Equal(new("too slow", 7), Assert.Single(status.Dropped));
    }

    private sealed class FailingLearner : IWindowLearner
    {
        private int _windows;

        public string Job => "failing";

        public IReadOnlyList<string> Classes => [];

        public LearnerFigures? Figures => null;

        public void See(string device, float[] window)
        {
            if (++_windows == 500)
            {
                throw new InvalidOperationException("injected");
            }
        }

        public NamedClass? Name(string? device, ReadOnlySpan<float> window) => null;

        public void Begin(RowForm form) { }

        public void Learn(string? device, float[] window, string name) { }

        public void Learn(IReadOnlyList<AnsweredWindows> answers) { }
    }
}
