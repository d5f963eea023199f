using FlameEdge.Channels;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting;

[Collection(VirtualClock.Alone)]
public sealed class TelemetryCollectorTests
{
    private static readonly DatasetSpec s_rows = new() { Id = new("rows") };
    private readonly TestFeed _feed = new();
    private readonly MemoryStateStore _state = new();
    private readonly VirtualClock _time = new();
    private readonly List<string> _told = [];

    [Fact]
    public async Task A_label_holds_for_its_device_until_the_next_and_a_window_never_shows_two()
    {
        await using var collector = await StartAsync(Settings());
        Say("plant/a/label", "good");
        Measure("a", 1, 1);
        Measure("a", 2);
        Say("plant/a/label", "bad");
        Measure("a", 3, 3);
        Measure("b", 9, 9);
        await collector.UntilAsync(status => status.Windows == 3);

        var rows = await collector.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken);

        Assert.Equal([1f, 3f], rows.Features.ToArray());
        Assert.Equal([0, 1], rows.Labels.ToArray());
        Assert.Equal(2, rows.ClassCount);
    }

    [Fact]
    public async Task Who_watches_sees_windows_without_a_class_and_hears_what_cannot_be_used()
    {
        var settings = Settings();
        settings.Classes = [];
        settings.Label = new();
        await using var collector = await StartAsync(settings);
        var seen = new Seen();
        await collector.ObserveAsync(_ => seen, TestContext.Current.CancellationToken);

        Measure("a", 2, 4);
        Say("plant/a/x", "{}");
        Say("plant/b/x", "{}");
        Measure("c", 1);
        await collector.UntilAsync(status => status.Messages == 4);

        Assert.Equal(["a", "a 3", "a", "c"], seen.All);
    }

    private sealed class Seen : IWindowObserver
    {
        public List<string> All { get; } = [];

        public long AnsweredAt { get; init; }

        public bool Knows(string device) => All.Contains(device);

        public void NoteMessage(string device, FieldSigns fields) => All.Add(device);

        public void Take(string device, float[] features) => All.Add($"{device} {features[0]}");
    }

    [Fact]
    public async Task Rows_that_people_labelled_stand_beside_the_collected_ones_and_correct_them()
    {
        await using var collector = await StartAsync(Settings());
        Say("plant/a/label", "good");
        foreach (var value in new[] { 1, 2, 3, 7 })
        {
            Measure("a", value, value);
        }

        await collector.UntilAsync(status => status.Rows == 4);
        var people = await AnswerAsync(Settings());

        var rows = await collector.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken);

        // They said that 3 to 6 are bad, and 7 too, which is held aside.
        Assert.Equal([3f, 4f, 5f, 6f, 1f, 2f], rows.Features.ToArray());
        Assert.Equal([1, 1, 1, 1, 0, 0], rows.Labels.ToArray());
        Assert.Equal(7f, Assert.Single(await people.HeldAsideAsync(TestContext.Current.CancellationToken)).Values[0]);
    }

    [Fact]
    public async Task People_alone_can_label_a_dataset()
    {
        var settings = Settings();
        settings.Label = new();
        await using (var collector = await StartAsync(settings))
        {
            var error = await Assert.ThrowsAsync<DatasetException>(() =>
                collector.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken)
            );
            Assert.Contains("has no labels", error.Message, StringComparison.Ordinal);

            await AnswerAsync(settings);
            await collector.ObserveAsync(static _ => new Seen { AnsweredAt = 1 }, TestContext.Current.CancellationToken);
            Assert.Equal([("bad", 4)], await CountsAsync(collector));
        }

        await using var again = await StartAsync(settings);
        Assert.True(Assert.Single(await again.StatusAsync(TestContext.Current.CancellationToken)).IsLearnable);
        Assert.Equal<float[]>(
            [3f, 4f, 5f, 6f],
            (await again.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken)).Features.ToArray()
        );
    }

    // Five answers; the last one is held aside.
    private async Task<AnswerRows> AnswerAsync(TelemetrySettings settings)
    {
        var people = new AnswerRows(_state, "rows", RowForm.Of(settings));
        for (var value = 3; value < 8; value++)
        {
            var at = DateTimeOffset.UnixEpoch.AddHours(value);
            await people.PutAsync(new("a", at, at, []) { Class = "bad" }, [new(at, [value], false)], TestContext.Current.CancellationToken);
        }

        return people;
    }

    [Fact]
    public async Task A_rule_labels_by_the_windows_mean()
    {
        var settings = Settings();
        settings.Label = new()
        {
            Rules =
            [
                new()
                {
                    Field = "load",
                    Above = 3,
                    Class = "bad",
                },
            ],
            Otherwise = "good",
        };
        await using var collector = await StartAsync(settings);
        Say("plant/a/x", """{"x":[1,1],"load":[2,3.9]}""");
        Say("plant/a/x", """{"x":[2,2],"load":[2.2,3.9]}""");
        await collector.UntilAsync(status => status.Rows == 2);

        var rows = await collector.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken);

        Assert.Equal([0, 1], rows.Labels.ToArray());
    }

    [Fact]
    public async Task Garbage_is_counted_told_once_and_takes_nothing_down()
    {
        await using var collector = await StartAsync(Settings());
        Say("plant/a/label", "good");
        Say("plant/a/label", "ugly");
        Say("plant/a/x", "\u0001{{{");
        Say("plant/a/x", "[]");
        Measure("a", 1, 1);
        await collector.UntilAsync(status => status.Rows == 1);

        var status = Assert.Single(await collector.StatusAsync(TestContext.Current.CancellationToken));

        Assert.Equal((2, 1), (status.Dropped["malformed"], status.Dropped["unknown label"]));
        Assert.Equal(2, _told.Count);
        Assert.Equal(1, status.RowsByClass["good"]);
    }

    [Fact]
    public async Task More_messages_than_the_rate_and_more_devices_than_fit_are_dropped()
    {
        var settings = Settings();
        settings.MaximumRate = 5;
        settings.MaxDevices = 256;
        await using var collector = await StartAsync(settings);
        for (var device = 0; device < 310; device++)
        {
            Measure($"d{device}", 1);
        }

        await collector.UntilAsync(status => status.Messages == 310);
        var status = Assert.Single(await collector.StatusAsync(TestContext.Current.CancellationToken));

        Assert.Equal((10, 44), (status.Dropped["too many"], status.Dropped["too many devices"]));
    }

    [Fact]
    public async Task Rows_survive_a_restart_and_the_choice_goes_on_as_if_there_had_been_none()
    {
        var whole = await KeptAsync(new MemoryStateStore(), [.. Enumerable.Range(0, 60)]);
        await KeptAsync(_state, [.. Enumerable.Range(0, 30)]);

        Assert.Equal(whole, await KeptAsync(_state, [.. Enumerable.Range(30, 30)]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_open_window_survives_a_stop_and_after_a_minute_a_kill(bool isKilled)
    {
        await using var first = await StartAsync(Settings());
        Say("plant/a/label", "good");
        Measure("a", 1);
        await first.UntilAsync(static status => status.Messages == 1);
        await (isKilled ? Task.CompletedTask : first.DisposeAsync().AsTask());
        _time.Pass(TimeSpan.FromMinutes(1));
        Assert.NotEmpty(await _state.ListAsync(PacedDocument.Collection, TestContext.Current.CancellationToken));

        var later = new TestFeed();
        await using var second = new TelemetryCollector(later, _state, _time, _told.Add);
        await second.ApplyAsync([Settings()], TestContext.Current.CancellationToken);
        later.Publish("plant/a/label", "good");
        later.Publish("plant/a/x", """{"x":5}""");
        await second.UntilAsync(static status => status.Messages == 1);

        var rows = await second.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken);
        Assert.Equal([3f], rows.Features.ToArray());
    }

    [Fact]
    public async Task A_full_disk_costs_the_open_windows_and_does_not_fail_a_stop()
    {
        await using var disk = new FullDiskStore { RefusesCommits = true };
        await using (var collector = await StartAsync(Settings(), disk))
        {
            Measure("a", 1);
            await collector.UntilAsync(static status => status.Messages == 1);
        }

        Assert.Equal(["telemetry 'rows': its open windows are not stored: the disk is full."], _told);
    }

    [Fact]
    public async Task The_newest_rows_are_held_out_and_none_of_them_was_ever_learned()
    {
        var dataset = s_rows with { HoldOut = 0.25 };
        var learned = new HashSet<float>();
        for (var start = 0; start < 60; start += 6)
        {
            await using var collector = await StartAsync(Settings());
            Say("plant/a/label", "good");
            foreach (var value in Enumerable.Range(start, 6))
            {
                Measure("a", value, value);
            }

            await collector.UntilAsync(status => status.Windows == 6);
            var kept = (await collector.LoadAsync(dataset, TimeSpan.Zero, TestContext.Current.CancellationToken)).Features.ToArray();
            var held = (
                await collector.LoadAsync(dataset with { IsScored = true }, TimeSpan.Zero, TestContext.Current.CancellationToken)
            ).Features.ToArray();

            Assert.Equal(start == 0 ? 1 : 2, held.Length);
            Assert.True(kept.Max() < held.Min());
            Assert.DoesNotContain(held, learned.Contains);
            learned.UnionWith(kept);
        }
    }

    [Fact]
    public async Task Telemetry_takes_the_common_scale_of_all_devices()
    {
        await using var collector = await StartAsync(Settings());
        Say("plant/a/label", "good");
        Measure("a", 1, 1);
        Measure("a", 3, 3);
        await collector.UntilAsync(status => status.Windows == 2);
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));
        var dataset = s_rows with
        {
            Standardize = new() { Kind = "pooled" },
            ReportsSums = true,
        };
        var own = await datasets.SurveyAsync(dataset, TestContext.Current.CancellationToken);
        var other = own! with
        {
            Columns = [own.Columns[0] with { Moments = [.. own.Columns[0].Moments!.Select(sums => sums.Plus(sums))] }],
        };

        var merged = DescriptionMerge.Of([new("rows", own), new("others", other)]).Description;
        var rows = (await datasets.LoadAsync(dataset, merged, TestContext.Current.CancellationToken)).Rows;

        // Of 1 and 3 in equal parts the mean is 2 and the deviation 1.
        Assert.Equal([-1f, 1f], rows.Features.ToArray());
    }

    [Fact]
    public async Task Rows_of_other_features_are_set_aside_rather_than_mixed()
    {
        await KeptAsync(_state, [1, 2, 3]);
        var settings = Settings();
        settings.Features = ["max"];

        await using var collector = await StartAsync(settings);

        Assert.Contains("0 rows are in use, and 3 are set aside", Assert.Single(_told), StringComparison.Ordinal);
        Assert.Equal(0, Assert.Single(await collector.StatusAsync(TestContext.Current.CancellationToken)).Rows);
    }

    [Fact]
    public async Task Rows_outlive_an_added_statistic_and_the_removal_of_another()
    {
        await KeptAsync(_state, [1, 2, 3]);
        var settings = Settings();
        settings.Features = ["max", "mean"];
        await using (var collector = await StartAsync(settings))
        {
            Say("plant/a/label", "good");
            Measure("a", 4, 8);
            await collector.UntilAsync(status => status.Rows == 4);

            // Of the largest values only the last is known, and the mean of those known stands for the others.
            var standardized = await collector.LoadAsync(
                s_rows with
                {
                    Standardize = new() { Kind = "local" },
                },
                TimeSpan.Zero,
                TestContext.Current.CancellationToken
            );
            Assert.Equal([0f, 0f, 0f, 0f], standardized.Features.ToArray().Where((_, index) => index % 2 == 0));
        }

        settings.Features = ["mean"];
        await using var again = await StartAsync(settings);
        Assert.Contains("4 rows are in use, and 1 are set aside", Assert.Single(_told), StringComparison.Ordinal);
        var kept = await again.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken);
        Assert.Equal([1f, 2f, 3f, 6f], kept.Features.ToArray());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rows_outlive_an_added_class_and_go_with_a_removed_one(bool isBalanced)
    {
        var settings = Settings();
        settings.Reservoir.Balanced = isBalanced;
        await using (var collector = await StartAsync(settings))
        {
            foreach (var (label, value) in new[] { ("good", 1), ("bad", 2), ("bad", 3) })
            {
                Say("plant/a/label", label);
                Measure("a", value, value);
            }

            await collector.UntilAsync(status => status.Rows == 3);
        }

        settings.Classes = ["worn", "bad", "good"];
        await using (var collector = await StartAsync(settings))
        {
            Assert.Empty(_told);
            Assert.Equal([("bad", 2), ("good", 1)], await CountsAsync(collector));
        }

        settings.Classes = ["worn", "bad"];
        await using (var collector = await StartAsync(settings))
        {
            Assert.Contains("2 rows are in use, and 1 are set aside", Assert.Single(_told), StringComparison.Ordinal);
            Say("plant/a/label", "worn");
            Measure("a", 4, 4);
            await collector.UntilAsync(status => status.Rows == 3);
        }

        await using var last = await StartAsync(settings);
        Assert.Equal([("bad", 2), ("worn", 1)], await CountsAsync(last));
        Assert.Equal(
            [2f, 3f, 4f],
            (await last.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken)).Features.ToArray().Order()
        );
    }

    [Fact]
    public async Task Rows_of_another_window_are_deleted()
    {
        await KeptAsync(_state, [1, 2, 3]);
        var settings = Settings();
        settings.Window.Samples = 3;

        await using var collector = await StartAsync(settings);

        Assert.Contains("0 rows are in use, and 3 are set aside", Assert.Single(_told), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dataset_with_too_few_rows_says_so_after_a_bounded_wait()
    {
        var settings = Settings();
        settings.Reservoir.Least = 2;
        await using var collector = await StartAsync(settings);

        var error = await Assert.ThrowsAsync<DatasetException>(() =>
            collector.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken)
        );

        Assert.Contains("'rows' has 0 rows of telemetry after 0 s and needs 2", error.Message, StringComparison.Ordinal);
        Assert.False(collector.Has(new("others")));
    }

    [Fact]
    public async Task New_settings_stop_what_is_no_longer_named()
    {
        await using var collector = await StartAsync(Settings());
        Assert.True(collector.Has(new("rows")));

        await collector.ApplyAsync([], TestContext.Current.CancellationToken);

        Assert.False(collector.Has(new("rows")));
    }

    private static TelemetrySettings Settings() =>
        new()
        {
            Name = "rows",
            Filter = "plant/+/x",
            Fields = ["x"],
            DeviceLevel = 1,
            Window = new() { Samples = 2 },
            Features = ["mean"],
            Classes = ["good", "bad"],
            Label = new() { Topic = "plant/+/label" },
            Reservoir = new() { Capacity = 8, Seed = 5 },
        };

    private static async Task<IEnumerable<(string Class, int Rows)>> CountsAsync(TelemetryCollector collector) =>
        (await collector.StatusAsync(TestContext.Current.CancellationToken))[0]
            .RowsByClass.Select(static rows => (rows.Key, rows.Value))
            .Order();

    private async Task<TelemetryCollector> StartAsync(TelemetrySettings settings, IStateStore? store = null)
    {
        var collector = new TelemetryCollector(_feed, store ?? _state, _time, _told.Add);
        await collector.ApplyAsync([settings], TestContext.Current.CancellationToken);
        return collector;
    }

    private async Task<float[]> KeptAsync(IStateStore store, int[] values)
    {
        await using var collector = await StartAsync(Settings(), store);
        Say("plant/a/label", "good");
        foreach (var value in values)
        {
            Measure("a", value, value);
        }

        await collector.UntilAsync(status => status.Windows == values.Length);
        return (await collector.LoadAsync(s_rows, TimeSpan.Zero, TestContext.Current.CancellationToken)).Features.ToArray();
    }

    private void Measure(string device, params double[] x) => Say($"plant/{device}/x", $$"""{"x":[{{string.Join(',', x)}}]}""");

    private void Say(string topic, string text) => _feed.Publish(topic, text);
}
