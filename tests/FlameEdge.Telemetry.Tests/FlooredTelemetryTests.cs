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
        foreach (var (hour, name, value, count) in new[] { (0, "ok", 2f, 5), (1, "belt", 1289f, 4) })
        {
            var times = Enumerable.Range(0, count).Select(second => DateTimeOffset.UnixEpoch.AddHours(hour).AddSeconds(second)).ToList();
            await new AnswerRows(state, "d", RowForm.Of(settings)).PutAsync(
                new("all", times[0], times[^1], []) { Class = name },
                [.. times.Select(time => new HistoryRow(time, [value], false))],
                Token
            );
        }

        await using var collector = new TelemetryCollector(new TestFeed(), state, new FakeTimeProvider(), static _ => { });
        await collector.ApplyAsync([settings], Token);
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));

        var report = (await datasets.SurveyAsync(s_floored, Token))!;
        var description = DataDescription.Of([report]);

        Assert.Equal([new("ok", 5), new("belt", 0)], report.Classes);
        Assert.Equal((4, 2), (report.Withheld, description.Features[0].Mean![0]));
        Assert.Equal(new int[5], (await datasets.LoadAsync(s_floored, description, Token)).Rows.Labels.ToArray());
        Assert.Equal(4, (await collector.StatusAsync(Token))[0].RowsByClass["belt"]);
    }
}
