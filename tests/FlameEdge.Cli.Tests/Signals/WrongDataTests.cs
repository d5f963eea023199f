using System.Globalization;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Data that can only give a wrong model are refused before the first round, and data that resemble them are not.</summary>
[Trait("group", "all")]
public sealed class WrongDataTests : IDisposable
{
    private const string Softmax = "model: { kind: softmax }\nrounds: { count: 1 }";
    private const string Forecast =
        "datasets: [{ name: a, path: a.csv, label: level, ahead: 10m, standardize: pooled }]\npredict: number\n";
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData("ok", "softmax")]
    [InlineData("0", "softmax")]
    [InlineData("ok", "trees")]
    public async Task A_job_file_with_one_class_is_refused(string label, string kind)
    {
        _sites.Write("a.csv", Enumerable.Range(0, 40).Select(row => $"{row % 7}.5,{label}").Prepend("heat,state"));

        var error = await RefusalAsync($"datasets: [{{ name: a, path: a.csv, label: state }}]\nmodel: {{ kind: {kind} }}");

        Assert.Matches($"only one class, '{label}'.* write predict: input", error);
    }

    [Fact]
    public async Task A_class_without_a_readable_file_is_refused_unless_the_job_lists_the_others()
    {
        _sites.Pictures("site", 20);
        _sites.Write("site/dent/1.heic", [1]);

        var error = await RefusalAsync($"datasets: [{{ name: a, path: site, format: images }}]\n{Softmax}");

        Assert.Matches("lacks the class 'dent'.* convert, replace or remove", error);
        await _sites.RunJobAsync($"datasets: [{{ name: a, path: site, format: images, classes: [ok, worn] }}]\n{Softmax}");
    }

    [Theory]
    [InlineData("sensor")]
    [InlineData("Machine_ID")]
    public async Task A_forecast_that_would_mix_sensors_is_refused(string column)
    {
        WriteTurns(column);

        Assert.Contains($"a.csv: column '{column}' names several series", await RefusalAsync(Forecast + Softmax), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{ name: a, path: a.csv, label: power }, { name: b, path: b.csv, label: power }", "°F", "kW", "heat' is in °F.* in °C")]
    [InlineData("{ name: a, path: a.csv, label: power }, { name: b, path: b.csv, label: power }", "°C", "W", "power' is in W.* in kW")]
    [InlineData("{ name: a, path: [a.csv, b.csv], label: power }", "°F", "kW", "heat' is in °F.* in °C")]
    [InlineData("{ name: a, path: [a.csv, b.csv], label: power }", "°C", "W", "power' is in W.* in kW")]
    public async Task Files_with_different_units_are_refused(string datasets, string heat, string power, string named)
    {
        WriteUnits(heat, power);

        Assert.Matches($"b.csv: column '{named}", await RefusalAsync($"datasets: [{datasets}]\npredict: number\n{Softmax}"));
    }

    [Theory]
    [InlineData("°F", "", "b.csv: column 'heat' is in °F")]
    [InlineData("°C", "privacy: { kind: client, clip: 1, noise: 1 }", "the network needs a scale")]
    public async Task Validation_refuses_the_units_and_the_scale_that_a_run_refuses(string heat, string keys, string fault)
    {
        WriteUnits(heat, "kW");
        _sites.Write(
            "c.csv",
            ["heat,flow,power", .. Enumerable.Range(0, 40).Select(row => $"{1 + (row % 9)}00.5,{row % 5}.5,{row % 11}.5")]
        );
        var files = "datasets: [{ name: a, path: [a.csv, b.csv, c.csv], label: { column: power, mean: 5, deviation: 3 } }]";

        var check = await Outcome.OfAsync("job", "validate", _sites.WriteJob($"{files}\npredict: number\n{Softmax}\n{keys}"));

        Assert.Contains(fault, check.Output + check.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.BadData, check.Code);
    }

    [Fact]
    public async Task A_run_that_has_begun_resumes_with_a_warning_about_different_units()
    {
        const string Keys = "datasets: [{ name: a, path: [a.csv, b.csv], label: power }]\npredict: number\nmodel: { kind: softmax }\n";
        WriteUnits("°C", "kW");
        await _sites.RunJobAsync(Keys + "rounds: { count: 1 }");
        WriteUnits("°F", "kW");

        var run = await Outcome.OfAsync(
            "run",
            _sites.WriteJob(Keys + "rounds: { count: 2 }"),
            "--out",
            _sites.Out,
            "--simulate",
            "--resume"
        );

        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("b.csv: column 'heat' is in °F", run.Output + run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("deg C", "")]
    [InlineData("°F", ", standardize: local")]
    [InlineData("°F", ", ignore: [heat]")]
    public async Task Units_may_differ_where_they_do_no_harm(string heat, string keys)
    {
        WriteUnits(heat, "kW");

        await _sites.RunJobAsync(
            $"datasets: [{{ name: a, path: a.csv, label: power{keys} }}, {{ name: b, path: b.csv, label: power{keys} }}]\n"
                + $"predict: number\n{Softmax}"
        );

        Assert.True(File.Exists(_sites.Model));
    }

    [Fact]
    public async Task One_series_may_take_turns_between_recipes()
    {
        WriteTurns("recipe_id");

        await _sites.RunJobAsync(Forecast + Softmax);

        Assert.True(File.Exists(_sites.Model));
    }

    [Theory]
    [InlineData(1000, "", true)]
    [InlineData(1000, ", bits: 10", false)]
    [InlineData(1000, ", bits: 16", false)]
    [InlineData(16000, "", false)]
    public async Task Pictures_that_would_be_almost_black_are_refused(ushort brightest, string key, bool isRefused)
    {
        _sites.Write("site/ok/1.tif", PictureBytes.Tiff([brightest, 1, 2, 3]));
        _sites.Write("site/worn/1.tif", PictureBytes.Tiff([3, 2, 1, brightest]));

        var run = await RunAsync($"datasets: [{{ name: a, path: site, format: images{key} }}]\n{Softmax}");

        Assert.Equal(isRefused ? ExitCode.BadData : ExitCode.Ok, run.Code);
        Assert.Equal(isRefused, run.Error.Contains("only 10 of their 16 bits, so the model would see them", StringComparison.Ordinal));
    }

    // Two series take turns, with levels near 0 and 1000.
    private void WriteUnits(string heat, string power)
    {
        string[] rows = [.. Enumerable.Range(0, 40).Select(row => $"{row % 7}.5,{row % 5}.5,{row % 11}.5")];
        _sites.Write("a.csv", ["heat,flow,power", "°C,l/s,kW", .. rows]);
        _sites.Write("b.csv", ["heat,flow,power", $"{heat},l/s,{power}", .. rows]);
    }

    private void WriteTurns(string column)
    {
        var start = new DateTime(2026, 3, 1, 0, 0, 0, DateTimeKind.Utc);
        var rows = Enumerable
            .Range(0, 200)
            .Select(row =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{start.AddMinutes(5 * row):yyyy-MM-dd HH:mm},{(row % 2 == 0 ? "east" : "west")},{(1000 * (row % 2)) + (row % 7)}.5"
                )
            );
        _sites.Write("a.csv", rows.Prepend($"at,{column},level"));
    }

    private Task<Outcome> RunAsync(string keys) => Outcome.OfAsync("run", _sites.WriteJob(keys), "--out", _sites.Out, "--simulate");

    private async Task<string> RefusalAsync(string keys)
    {
        var run = await RunAsync(keys);
        Assert.True(run.Code == ExitCode.BadData, run.Output + run.Error);
        Assert.False(File.Exists(_sites.Model));
        return run.Error;
    }
}
