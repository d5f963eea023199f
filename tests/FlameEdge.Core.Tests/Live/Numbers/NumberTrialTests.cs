using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Live;
using FlameEdge.Live.Numbers;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.Numbers;

/// <summary>A new model of measured values takes over when its mean absolute error over the day of its trial is not larger.</summary>
public sealed class NumberTrialTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    // Measured 3, 2, 9; ten times the second value is 2, 2, 6: errors 1, 0, 3.
    private static readonly HistoryRow[] s_rows =
    [
        new(s_noon, [3, 0.2f], false),
        new(s_noon + s_minute, [2, 0.2f], false),
        new(s_noon + (2 * s_minute), [9, 0.6f], false),
    ];

    [Theory]
    [InlineData(10, null)] // The same errors.
    [InlineData(15, null)] // Expected 3, 3, 9: errors 0, 1, 0.
    // Expected 1, 1, 3: errors 2, 1, 6.
    [InlineData(5, "its mean error in 'power' over 3 windows is 3 kW, and that of the current model is 1.333 kW")]
    [InlineData(float.NaN, "it has no answer for 3 of the last 3 windows")]
    public void The_mean_absolute_error_decides(float factor, string? why) => Assert.Equal(why, FaultOf(new FactorModel(factor), s_rows));

    [Fact]
    public void A_model_without_the_label_is_no_match() =>
        Assert.Equal("it does not predict 'power'", FaultOf(new FactorModel(10) { Labels = [new("heat", "kW", 0, 1)] }, s_rows));

    [Fact]
    public void Only_the_day_counts_and_no_unusual_behaviour()
    {
        HistoryRow[] rows = [new(s_noon - s_minute, [50, 1], false), .. s_rows, new(s_noon + (3 * s_minute), [50, 1], true)];
        Assert.NotNull(FaultOf(new FactorModel(5), rows));
        Assert.Null(
            FaultOf(new FactorModel(15), [new(s_noon - s_minute, [1, 1], false), .. s_rows, new(s_noon + (3 * s_minute), [1, 1], true)])
        );
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData(10.2f, true)]
    [InlineData(7, false)]
    public async Task The_model_of_a_job_is_tried_for_a_day(float factor, bool takesOver)
    {
        byte[] first = FactorModel.File(9),
            second = FactorModel.File(factor);
        var run = new PlayedRun(
            new MonitorSettings
            {
                Dataset = "presses",
                SilentAfter = "never",
                Model = "load",
            },
            open: FactorModel.Open
        );
        var turn = 0;
        await OfferAsync(run, first);
        await PlayAsync(TimeSpan.FromHours(1));
        await OfferAsync(run, second);
        await PlayAsync(TimeSpan.FromHours(23));
        Assert.Equal(NameOf(first), Told(run).Model);

        await PlayAsync(TimeSpan.FromHours(2));
        Assert.Equal((NameOf(takesOver ? second : first), null), (Told(run).Model, Told(run).Trial));
        Assert.Equal(takesOver, Told(run).Refused is null);
        Assert.Null(Told(run).Classes);

        Task PlayAsync(TimeSpan length) => run.PlayAsync(length, s_minute, ("press-1", () => [10 * (++turn % 5), turn % 5]));
    }

    private static string? FaultOf(FactorModel tried, HistoryRow[] rows)
    {
        var trial = new NumberTrial(new FactorModel(10), tried);
        trial.Take(rows, s_noon);
        return trial.Fault();
    }

    private static string NameOf(byte[] file) => $"load@{ContentExchange.HashOf(file)[..8]}";

    private static async Task OfferAsync(PlayedRun run, byte[] file)
    {
        run.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["load"] = ContentExchange.HashOf(file) });
        await run.Models.KeepAsync(file, CancellationToken.None);
    }

    private static LiveModel Told(PlayedRun run) =>
        JsonSerializer.Deserialize(run.Board.Retained[(string.Empty, LiveKind.Model)], LiveJson.Default.LiveModel)!;
}
