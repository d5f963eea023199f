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
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Telemetry;

public sealed class FlooredTelemetryTests
{
    private static readonly DatasetSpec s_floored = new()
    {
        Id = new("d"),
        Floor = RowFloor.Usual,
        ReportsSums = true,
        Standardize = new() { Kind = "pooled" },
    };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Telemetry_withholds_the_rows_of_a_small_class_and_keeps_them()
    {
        await using var collector = await CollectedAsync(healthy: 5, new());
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));

        var report = (await datasets.SurveyAsync(s_floored, Token))!;
        var description = DataDescription.Of([report]);

        Assert.Equal([new("ok", 5), new("belt", 0)], report.Classes);
        Assert.Equal((4, 2), (report.Withheld, description.Features[0].Mean![0]));
        Assert.Equal(new int[5], (await datasets.LoadAsync(s_floored, description, Token)).Rows.Labels.ToArray());
        Assert.Equal(4, (await collector.StatusAsync(Token))[0].RowsByClass["belt"]);
    }

    [Fact]
    public async Task A_job_waits_for_five_rows_of_one_class_before_it_is_refused()
    {
        var time = new FakeTimeProvider();
        await using var collector = await CollectedAsync(healthy: 4, time);

        var survey = new TelemetryDatasets(collector, TimeSpan.FromMinutes(1), new FileDatasets(new())).SurveyAsync(s_floored, Token);
        var began = time.GetTimestamp();
        await Eventually.HoldsAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(20));
            return survey.IsCompleted;
        });

        Assert.InRange(time.GetElapsedTime(began), TimeSpan.FromMinutes(1), TimeSpan.MaxValue);
        Assert.Contains(
            "too few of each class",
            (await Assert.ThrowsAsync<DatasetException>(() => survey)).Message,
            StringComparison.Ordinal
        );
    }

    private static async Task<TelemetryCollector> CollectedAsync(int healthy, FakeTimeProvider time)
    {
        var settings = new TelemetrySettings
        {
            Name = "d",
            Filter = "saws/+",
            Fields = ["x"],
            Window = new() { Samples = 1 },
            Features = ["mean"],
            Classes = ["ok", "belt"],
        };
        var state = new MemoryStateStore();
        foreach (var (hour, name, value, count) in new[] { (0, "ok", 2f, healthy), (1, "belt", 1289f, 4) })
        {
            var times = Enumerable.Range(0, count).Select(second => DateTimeOffset.UnixEpoch.AddHours(hour).AddSeconds(second)).ToList();
            await new AnswerRows(state, "d", RowForm.Of(settings)).PutAsync(
                new("all", times[0], times[^1], []) { Class = name },
                [.. times.Select(at => new HistoryRow(at, [value], false))],
                Token
            );
        }

        var collector = new TelemetryCollector(new TestFeed(), state, time, static _ => { });
        await collector.ApplyAsync([settings], Token);
        return collector;
    }
}
