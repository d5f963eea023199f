using FlameEdge.Channels;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>Somebody learns from a dataset while it is collected.</summary>
public sealed class FollowedTelemetryTests
{
    private static readonly DatasetId s_rows = new("rows");
    private readonly TestFeed _feed = new();
    private readonly MemoryStateStore _state = new();
    private readonly FakeTimeProvider _time = new();
    private readonly Diary _diary = new();

    [Fact]
    public async Task A_learner_goes_on_through_a_change_of_settings_and_hears_what_a_window_holds_then()
    {
        await using var collector = await StartAsync(SettingsOf("mean"));
        await collector.FollowAsync(s_rows, _diary, withPast: false, TestContext.Current.CancellationToken);
        Say("label", "good");
        Say("x", "2", "4");
        await _diary.UntilAsync("learn good 3");

        await collector.ApplyAsync([SettingsOf("max", "mean")], TestContext.Current.CancellationToken);
        Say("label", "bad");
        Say("x", "2", "4");
        await _diary.UntilAsync("learn bad 4 3");

        Assert.Equal(["begin x mean", "see 3", "learn good 3", "begin x max, x mean", "see 4 3", "learn bad 4 3"], _diary.All);
        Assert.Same(_diary, collector.LearnerOf("rows"));
    }

    [Fact]
    public async Task An_empty_label_message_takes_the_class_back_and_windows_are_only_seen()
    {
        await using var collector = await StartAsync(SettingsOf("mean"));
        await collector.FollowAsync(s_rows, _diary, withPast: false, TestContext.Current.CancellationToken);
        Say("label", "good");
        Say("x", "1", "1");
        Say("label", "");
        Say("x", "2", "2");
        Say("label", "bad");
        Say("x", "3", "3");
        await _diary.UntilAsync("learn bad 3");

        Assert.Equal(["begin x mean", "see 1", "learn good 1", "see 2", "see 3", "learn bad 3"], _diary.All);
        var status = Assert.Single(await collector.StatusAsync(TestContext.Current.CancellationToken));
        Assert.Equal((2, 1), (status.Rows, status.Dropped["no label"]));
    }

    [Fact]
    public async Task Who_comes_later_learns_first_what_is_kept_and_nothing_more_once_it_has_left()
    {
        await using var collector = await StartAsync(SettingsOf("mean"));
        var before = new Diary();
        await collector.FollowAsync(s_rows, before, withPast: false, TestContext.Current.CancellationToken);
        Say("label", "good");
        Say("x", "1", "1", "2", "2");
        await before.UntilAsync("learn good 2");

        await collector.FollowAsync(s_rows, _diary, withPast: true, TestContext.Current.CancellationToken);
        Assert.Equal(["begin x mean", "learn good 1", "learn good 2"], _diary.All);

        await collector.FollowAsync(s_rows, before, withPast: false, TestContext.Current.CancellationToken);
        Say("x", "3", "3");
        await before.UntilAsync("learn good 3");
        Assert.Equal(3, _diary.All.Count);
    }

    private static TelemetrySettings SettingsOf(params string[] features) =>
        new()
        {
            Name = "rows",
            Filter = "plant/+/x",
            Fields = ["x"],
            DeviceLevel = 1,
            Window = new() { Samples = 2 },
            Features = [.. features],
            Classes = ["good", "bad"],
            Label = new() { Topic = "plant/+/label" },
            Reservoir = new() { Capacity = 8, Seed = 5 },
        };

    private async Task<TelemetryCollector> StartAsync(TelemetrySettings settings)
    {
        var collector = new TelemetryCollector(_feed, _state, _time, static _ => { });
        await collector.ApplyAsync([settings], TestContext.Current.CancellationToken);
        return collector;
    }

    private void Say(string topic, params string[] values)
    {
        var text = topic == "x" ? $$"""{"x":[{{string.Join(',', values)}}]}""" : values[0];
        _feed.Publish($"plant/a/{topic}", text);
    }

    /// <summary>A learner that writes down what it is told.</summary>
    private sealed class Diary : IWindowLearner
    {
        private readonly List<string> _all = [];

        public IReadOnlyList<string> All
        {
            get
            {
                lock (_all)
                {
                    return [.. _all];
                }
            }
        }

        public string Job => "job";

        public IReadOnlyList<string> Classes => ["good", "bad"];

        public LearnerFigures? Figures => null;

        public void Begin(RowForm form) => Note($"begin {string.Join(", ", form.Values)}");

        public void See(string device, float[] window) => Note($"see {string.Join(' ', window)}");

        public NamedClass? Name(string? device, ReadOnlySpan<float> window) => null;

        public void Learn(string? device, float[] window, string name) => Note($"learn {name} {string.Join(' ', window)}");

        public void Learn(IReadOnlyList<AnsweredWindows> answers) => Note($"{answers.Count} answers");

        public Task UntilAsync(string line) => Eventually.HoldsAsync(() => All.Contains(line), () => string.Join('\n', All), line);

        private void Note(string line)
        {
            lock (_all)
            {
                _all.Add(line);
            }
        }
    }
}
