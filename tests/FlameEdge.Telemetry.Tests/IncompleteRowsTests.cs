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

/// <summary>A network with the default scale learns from rows that lack a value. Here all rows of the class worn lack b.</summary>
public sealed class IncompleteRowsTests
{
    private static readonly DatasetSpec s_offering = new()
    {
        Id = new("d"),
        ReportsSums = true,
        OffersScale = true,
    };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task With_the_default_scale_the_mean_replaces_a_missing_value()
    {
        await using var collector = await CollectedAsync();
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));

        var report = (await datasets.SurveyAsync(s_offering, Token))!;
        var scaled = DataDescription.Of([report]) with { Standardize = "pooled", KeepsScale = true };
        var rows = (await datasets.LoadAsync(s_offering, scaled, Token)).Rows;

        Assert.Equal([new("ok", 6), new("worn", 6)], report.Classes);
        Assert.Equal(
            Enumerable.Repeat((1f, 0f), 6),
            from row in Enumerable.Range(0, rows.Count)
            where rows.Labels.Span[row] == 1
            select (rows.Features.Span[2 * row], rows.Features.Span[(2 * row) + 1])
        );
    }

    [Fact]
    public async Task A_run_that_has_agreed_on_no_scale_leaves_them_out()
    {
        await using var collector = await CollectedAsync();
        var datasets = new TelemetryDatasets(collector, TimeSpan.Zero, new FileDatasets(new()));
        var unscaled = DataDescription.Of([(await datasets.SurveyAsync(s_offering with { OffersScale = false }, Token))!]);

        Assert.Equal(new int[6], (await datasets.LoadAsync(s_offering, unscaled, Token)).Rows.Labels.ToArray());
        Assert.Equal(new int[6], (await datasets.LoadAsync(s_offering, description: null, Token)).Rows.Labels.ToArray());
        Assert.Equal(new int[6], (await collector.LoadAsync(s_offering, TimeSpan.Zero, Token)).Labels.ToArray());
    }

    private static async Task<TelemetryCollector> CollectedAsync()
    {
        var settings = new TelemetrySettings
        {
            Name = "d",
            Filter = "saws/+",
            Fields = ["a", "b"],
            Window = new() { Samples = 1 },
            Features = ["mean"],
            Classes = ["ok", "worn"],
        };
        var state = new MemoryStateStore();
        foreach (var (hour, name, a, b) in new[] { (0, "ok", 2f, 7f), (1, "worn", 4f, float.NaN) })
        {
            var times = Enumerable.Range(0, 6).Select(second => DateTimeOffset.UnixEpoch.AddHours(hour).AddSeconds(second)).ToList();
            await new AnswerRows(state, "d", RowForm.Of(settings)).PutAsync(
                new("all", times[0], times[^1], []) { Class = name },
                [.. times.Select(at => new HistoryRow(at, [a, b + at.Second], false))],
                Token
            );
        }

        var collector = new TelemetryCollector(new TestFeed(), state, new FakeTimeProvider(), static _ => { });
        await collector.ApplyAsync([settings], Token);
        return collector;
    }
}
