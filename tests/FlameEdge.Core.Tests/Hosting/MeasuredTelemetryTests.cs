using FlameEdge.Channels;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>
/// Jobs learn measured values from sensors. Each value is the minute in which it was measured, so a wrong one shows itself.
/// </summary>
public sealed class MeasuredTelemetryTests
{
    private static readonly DatasetSpec s_dataset = new DatasetSpec { Id = new("oven") }.For(PredictionKind.Number);
    private readonly TestFeed _feed = new();
    private readonly MemoryStateStore _state = new();
    private readonly FakeTimeProvider _time = new();
    private readonly List<string> _told = [];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task No_row_that_is_learned_has_its_label_among_those_held_out(int devices)
    {
        var dataset = s_dataset with { HoldOut = 0.2 };
        var latest = double.NegativeInfinity;
        for (var run = 0; run < 4; run++)
        {
            await using var collector = await StartAsync(Settings("10m"));
            Measure(devices, run * 200, 200);
            await collector.UntilAsync(status => status.Windows == 200 * devices);

            var learned = await collector.LoadAsync(dataset, TimeSpan.Zero, TestContext.Current.CancellationToken);
            var held = await collector.LoadAsync(dataset with { IsScored = true }, TimeSpan.Zero, TestContext.Current.CancellationToken);

            latest = Math.Max(latest, learned.Measured!.Values.ToArray().Max()); // Rows of measured values have them.
            Assert.Equal(10, held.Count);
            Assert.InRange(learned.Count, 20, 40);
            Assert.True(latest < held.Measured!.Last.ToArray().Min());
            Assert.All(held.Measured.Values.ToArray().Zip(held.Measured.Last.ToArray()), static pair =>
                Assert.Equal(10, pair.First - pair.Second)
            );
        }
    }

    [Fact]
    public async Task Rows_keep_their_values_through_a_restart_and_are_deleted_with_another_label()
    {
        var settings = Settings("10m", "5m");
        var before = await KeptAsync(settings, 40);

        Assert.Equal(25, before.Count);
        Assert.Equal(
            ["oven"],
            (await _state.ListAsync("telemetry", TestContext.Current.CancellationToken))
                .Select(static document => document.Key.Split('.')[0])
                .Distinct()
        );
        var after = await KeptAsync(settings, 0);
        Assert.Equal(before.Features.ToArray(), after.Features.ToArray());
        Assert.Equal(before.Measured!.Values.ToArray(), after.Measured!.Values.ToArray()); // Rows of measured values have them.
        Assert.Equal(before.Measured.Last.ToArray(), after.Measured.Last.ToArray());
        Assert.DoesNotContain(_told, static line => line.Contains("deleted", StringComparison.Ordinal));

        settings.Label.Unit = "W";
        await using var collector = await StartAsync(settings);
        Assert.Contains("0 rows are in use, and 25 are set aside", _told[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Devices_learn_in_one_scale_whatever_their_own_values_are()
    {
        await using var collector = await StartAsync(Settings(null));
        Measure(1, 0, 5);
        await collector.UntilAsync(static status => status.Rows == 5);
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));
        var own = await datasets.SurveyAsync(s_dataset, TestContext.Current.CancellationToken);
        var counter = new MomentsCounter();
        Array.ForEach([12.0, 13, 14, 15, 16], counter.Add);
        var other = own! with { Measured = [own.Measured![0] with { Moments = counter.ToMoments() }] }; // The dataset is collected here.

        var description = DataDescription.Of([own, other]);
        var rows = (await datasets.LoadAsync(s_dataset, description, TestContext.Current.CancellationToken)).Rows;

        // 0 to 4 and 12 to 16: the mean is 8, the variance 38.
        Assert.Equal(
            (LabelKind.Measured, "power", "kW"),
            (description.Labels, description.Measured![0].Column, description.Measured[0].Unit)
        );
        Assert.Equal([.. Enumerable.Range(0, 5).Select(static value => (float)((value - 8) / Math.Sqrt(38)))], rows.Targets.ToArray());
        Assert.True(rows.HasNumbers);
    }

    [Theory]
    [InlineData("Ho\u0308he", "H\u00F6he")]
    [InlineData("H\u00F6he", "Ho\u0308he")]
    [InlineData("height", "Height")]
    public async Task A_field_is_learned_from_however_another_device_spells_it(string field, string ofOther)
    {
        var settings = Settings(null);
        settings.Fields = [field];
        await using var collector = await StartAsync(settings);
        _feed.Publish("plant/0", $$"""{"t":0,"{{field}}":3,"power":1}""");
        _feed.Publish("plant/0", $$"""{"t":1,"{{field}}":8,"power":2}""");
        await collector.UntilAsync(static status => status.Rows == 2);
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));
        var own = await datasets.SurveyAsync(s_dataset, TestContext.Current.CancellationToken);

        var description = DataDescription.Of([own!]) with { Features = [new() { Column = $"{ofOther} mean" }] };
        var loaded = await datasets.LoadAsync(s_dataset, description, TestContext.Current.CancellationToken);

        Assert.Equal([3f, 8f], loaded.Rows.Features.ToArray());
    }

    [Fact]
    public async Task A_scale_that_is_given_needs_no_sums()
    {
        var settings = Settings(null);
        settings.Label.Mean = 2;
        settings.Label.Deviation = 4;
        await using var collector = await StartAsync(settings);
        Measure(1, 0, 3);
        await collector.UntilAsync(static status => status.Rows == 3);

        var report = await new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new())).SurveyAsync(
            s_dataset,
            TestContext.Current.CancellationToken
        );

        Assert.Null(Assert.Single(report!.Measured!).Moments); // The dataset is collected here.
        Assert.Equal<float[]>(
            [-0.5f, -0.25f, 0],
            (await collector.LoadAsync(s_dataset, TimeSpan.Zero, TestContext.Current.CancellationToken)).Targets.ToArray()
        );
    }

    [Fact]
    public async Task A_job_of_the_other_kind_is_refused_with_the_remedy()
    {
        var classes = Settings(null);
        classes.Classes = ["on", "off"];
        classes.Label = new() { Field = "status" };
        await using (var collector = await StartAsync(Settings(null)))
        {
            var error = await Assert.ThrowsAsync<DatasetException>(() =>
                collector.LoadAsync(new() { Id = new("oven") }, TimeSpan.Zero, TestContext.Current.CancellationToken)
            );
            Assert.Contains("measured values as labels (power): add 'predict: number'", error.Message, StringComparison.Ordinal);

            var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));
            error = await Assert.ThrowsAsync<DatasetException>(() =>
                datasets.SurveyAsync(new() { Id = new("oven"), IsLive = true }, TestContext.Current.CancellationToken)
            );
            Assert.Contains("(power), and a live job learns classes: give the dataset", error.Message, StringComparison.Ordinal);
        }

        await using (var collector = await StartAsync(classes))
        {
            var error = await Assert.ThrowsAsync<DatasetException>(() =>
                collector.LoadAsync(s_dataset, TimeSpan.Zero, TestContext.Current.CancellationToken)
            );
            Assert.Contains("has classes as labels, and the job has 'predict: number'", error.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_text_in_place_of_the_value_asks_for_the_classes()
    {
        await using var collector = await StartAsync(Settings(null));
        _feed.Publish(new("plant/a", """{"t":0,"power":"high"}"""u8.ToArray()));
        await collector.UntilAsync(static status => status.Messages == 1);

        Assert.Contains("field 'power' holds '\"high\"', which is not a number", Assert.Single(_told), StringComparison.Ordinal);
        Assert.Contains("list them under 'classes'", _told[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_time_stamps_the_arrival_counts()
    {
        var settings = Settings("2m");
        settings.TimeField = null;
        await using var collector = await StartAsync(settings);
        for (var minute = 0; minute < 5; minute++)
        {
            Measure(1, minute, 1);
            await collector.UntilAsync(status => status.Windows == minute + 1);
            _time.Advance(TimeSpan.FromMinutes(1));
        }

        // Rows of measured values have them.
        var measured = (await collector.LoadAsync(s_dataset, TimeSpan.Zero, TestContext.Current.CancellationToken)).Measured!;
        Assert.Equal<double[]>([2, 3, 4], measured.Values.ToArray());
        Assert.Equal<double[]>([0, 1, 2], measured.Last.ToArray());
    }

    private async Task<Dataset> KeptAsync(TelemetrySettings settings, int minutes)
    {
        await using var collector = await StartAsync(settings);
        Measure(1, 0, minutes);
        await collector.UntilAsync(status => status.Windows == minutes);
        return await collector.LoadAsync(s_dataset, TimeSpan.Zero, TestContext.Current.CancellationToken);
    }

    private static TelemetrySettings Settings(string? ahead, params string[] lags) =>
        new()
        {
            Name = "oven",
            Filter = "plant/+",
            DeviceLevel = 1,
            Fields = ["speed"],
            TimeField = "t",
            TimeUnitSeconds = 60,
            Window = new() { Samples = 1 },
            Features = ["mean"],
            Label = new() { Field = "power", Unit = "kW" },
            Ahead = ahead,
            Lags = [.. lags],
            Reservoir = new() { Capacity = 50 },
        };

    private async Task<TelemetryCollector> StartAsync(TelemetrySettings settings)
    {
        var collector = new TelemetryCollector(_feed, _state, _time, _told.Add);
        await collector.ApplyAsync([settings], TestContext.Current.CancellationToken);
        return collector;
    }

    private void Measure(int devices, int first, int count)
    {
        for (var minute = first; minute < first + count; minute++)
        {
            for (var device = 0; device < devices; device++)
            {
                _feed.Publish($"plant/{device}", $$"""{"t":{{minute}},"speed":{{minute % 7}},"power":{{minute}}}""");
            }
        }
    }
}
