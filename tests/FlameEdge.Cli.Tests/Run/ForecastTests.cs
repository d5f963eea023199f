using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Run;

/// <summary><c>run --ahead</c> on a plant that rests at weekends.</summary>
[Trait("group", "all")]
public sealed class ForecastTests : IDisposable
{
    private static readonly DateTime s_monday = new(2025, 1, 6);

    private readonly OwnFiles _files = new();

    private string Learned => Path.Combine(_files.Out, "predictor.onnx");

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_forecast_knows_the_weekend_and_what_has_no_clock_refuses_it()
    {
        await _files.LearnAsync(Meter(), "--label", "kw", "--ahead", "24h", "--set", "model.trees=20");
        using var model = FlameEdgeModel.Open(Learned);
        var content = await File.ReadAllBytesAsync(Learned, TestContext.Current.CancellationToken);
        var export = await Outcome.OfAsync("model", "export", Learned, "--output", _files["model.h"]);
        var monitor = Assert.Throws<ModelMismatchException>(() => LiveClassifier.OpenerWith([])(content, "m", ["kw"], []));

        Assert.Equal(["kw", "calendar hour", "calendar weekday"], model.Features);
        Assert.True(After(s_monday) > After(s_monday.AddDays(4)) + 20);
        Assert.Equal(After(s_monday.AddDays(4)), After("2025-01-10T00:00+09:00"));
        Assert.Throws<ArgumentException>(() => After("10/01/2025"));
        Assert.All([export.LastLine, monitor.Message], text => Assert.Contains("calendar=none", text, StringComparison.Ordinal));
        await _files.AssertJobRepeatsAsync();

        double After(object time) =>
            model.Predict(new Dictionary<string, object?>(StringComparer.Ordinal) { ["time"] = time, ["kw"] = 100 }).Values["kw"];
    }

    [Theory]
    [InlineData(true, "--set datasets.files.ahead=24h", "write --ahead 24h")]
    [InlineData(true, "--ahead 24h --set datasets.files.calendar=none", "calendar: none")]
    [InlineData(false, "--ahead 24h --set datasets.files.time=time", "have no dates")]
    public async Task Other_forecasts_take_only_the_present_value(bool hasDates, string options, string shown)
    {
        var run = await _files.LearnAsync([Meter(hasDates), "--label", "kw", .. options.Split(' ')]);

        Assert.Equal(["kw"], _files.Features);
        Assert.Contains(shown, run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--predict number", "--ahead 24h")]
    [InlineData("--ahead 24", "its unit")]
    [InlineData("--ahead 24h --window 8", "--window")]
    [InlineData("--ahead 24h --set datasets.files.calendar=month", "[hour, weekday]")]
    [InlineData("--set datasets.files.calendar=hour", "'ahead' or 'lags'")]
    public async Task A_refusal_names_the_way_on(string options, string named)
    {
        var run = await _files.RunAsync([Meter(), "--label", "kw", .. options.Split(' ')]);

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains(named, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_job_with_a_calendar_is_another_job_for_a_resume()
    {
        var made = new JobOutline([Meter()], "kw", new() { Kind = "trees" }) { PredictsNumbers = true, Ahead = TimeSpan.FromDays(1) };
        var plain = OwnFiles.Read(made);
        var dated = OwnFiles.Read(made with { Calendar = ["hour"] });

        Assert.NotEqual(JobFingerprint.Of(Expansion.Expand(plain)), JobFingerprint.Of(Expansion.Expand(dated)));
    }

    private string Meter(bool hasDates = true) =>
        _files.Table(
            "meter.csv",
            "time,kw",
            row => $"{(hasDates ? $"{s_monday.AddHours(row):s}" : $"{row * 3600}")},{(row / 24 % 7 < 5 ? 100 : 20)}.{row % 5}",
            rows: 21 * 24
        );
}
