using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Plants;

/// <summary>The README's figures of alarms are those that <c>./test long detector-figures</c> measures.</summary>
[Trait("Category", "Golden")]
[Trait("group", "all")]
public sealed class ReadmeAlarmTests
{
    private readonly string _readme = File.ReadAllText(Command.Repository("README.md"));

    [Fact]
    public async Task The_river_probes_give_its_faults_and_false_alarms()
    {
        var rows = await MeasureAsync("detector-brief", "probes");

        var rule = rows.Single(static row => row["detector"] == "z-score");
        var claim = string.Create(
            CultureInfo.InvariantCulture,
            $"find {rows[0]["found"]} of {rows[0]["faults"]} faults, with {Number(rows[0]["false alarms"]):0.0} false alarms a week. "
                + $"A plain z-score finds {rule["found"]}, with {Number(rule["false alarms"]):0.0}. But false alarms are on twice as long: "
                + $"{Number(rows[0]["sound time in alarm"]):0.0} % of the time, against {Number(rule["sound time in alarm"]):0.0} % |"
        );
        Assert.Contains(claim, _readme, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_river_probes_give_its_figures_with_answers()
    {
        var row = (await MeasureAsync("detector-answers", "probes"))[0];

        var claim =
            $"find {row["answered: found"]} in place of {row["found"]}, "
            + $"with {row["answered: false alarms"]} false alarms in place of {row["false alarms"]}. "
            + $"These are on for {row["answered: sound time in alarm"]} of the time";
        Assert.Contains(claim, _readme, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_servers_give_its_faults_and_time_in_alarm()
    {
        var rows = await MeasureAsync("detector-brief", "asd", "smd");

        var found = string.Join(" faults in one set, and ", rows.Select(static row => $"{row["found"]} of {row["faults"]}"));
        var percent = Math.Round(rows.Max(static row => Number(row["sound time in alarm"])));
        Assert.Contains($"find {found} in the other. A false alarm is on for up to {percent} %", _readme, StringComparison.Ordinal);
    }

    private static double Number(string cell) => double.Parse(cell.TrimEnd('%'), CultureInfo.InvariantCulture);

    // The rows of the first table, by the heads of their columns.
    private static async Task<List<Dictionary<string, string>>> MeasureAsync(string measurement, params string[] sets)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        var program = BuiltProgram.Of("tests/FlameEdge.Benchmarks", "FlameEdge.Benchmarks.dll");
        await using var run = RunningProgram.Start(program, [measurement, SharedData.Path("data"), .. sets]);
        var (code, output, error) = await run.EndAsync(TestContext.Current.CancellationToken);
        Assert.True(code == 0, error);

        var lines = output
            .TrimStart()
            .Split('\n')
            .TakeWhile(static line => line.StartsWith('|'))
            .Select(static line => line.Split('|', StringSplitOptions.TrimEntries))
            .ToList();
        return
        [
            .. lines
                .Skip(2)
                .Select(cells =>
                    lines[0].Zip(cells).DistinctBy(static cell => cell.First, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal)
                ),
        ];
    }
}
