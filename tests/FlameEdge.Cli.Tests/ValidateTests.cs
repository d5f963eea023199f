using FlameEdge.Cli.Tests.BadInput;

namespace FlameEdge.Cli.Tests;

/// <summary><c>job validate</c> finds in data and models what a run would end with.</summary>
public class ValidateTests
{
    private static readonly BadCase[] s_cases = [.. BadDataTests.Cases, .. BadModelTests.Cases];

    public static TheoryData<int, string> Rows => new(s_cases.Select((one, at) => (at, one.What)));

    [Theory]
    [MemberData(nameof(Rows))]
    public async Task Says_what_a_run_would_say(int at, string what)
    {
        using var bench = new Bench();
        s_cases[at].Spoil(bench);

        var run = await Outcome.OfAsync("run", bench["job.yaml"], "--out", bench.Out, "--format", "json");
        var validated = await Outcome.OfAsync("job", "validate", bench["job.yaml"]);

        Assert.True(run.Code == validated.Code, $"{what}: {validated.Error}");
        Assert.Matches($@"job\.yaml:\d+:\d+: {System.Text.RegularExpressions.Regex.Escape(run.LastLine)}", validated.Error);
        Assert.Equal("", validated.Output);
    }

    [Fact]
    public async Task Names_all_faults_at_once_at_the_values_that_cause_them()
    {
        using var bench = new Bench();
        bench.Write("press.csv", Bench.Csv());
        bench.Write(
            "job.yaml",
            """
            job: three faults
            backend: memory
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets:
              - { name: press, path: press.csv, label: state }
              - name: lathe
                path: late.csv
                label: y
              - { name: mill, path: press.csv, label: y, features: [a, bb] }
            model: { kind: softmax }
            """
        );

        var outcome = await Outcome.OfAsync("job", "validate", bench["job.yaml"]);

        var lines = outcome.Error.TrimEnd().Split('\n');
        Assert.Equal(ExitCode.BadData, outcome.Code);
        Assert.Equal(4, lines.Length);
        Assert.StartsWith($"{bench["job.yaml"]}:7:44: ", lines[1], StringComparison.Ordinal);
        Assert.Contains("there is no column 'state'", lines[1], StringComparison.Ordinal);
        Assert.StartsWith($"{bench["job.yaml"]}:9:11: ", lines[2], StringComparison.Ordinal);
        Assert.Contains("late.csv: the file does not exist", lines[2], StringComparison.Ordinal);
        Assert.StartsWith($"{bench["job.yaml"]}:11:60: ", lines[3], StringComparison.Ordinal);
        Assert.Contains("'bb'", lines[3], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{ name: machines, devices: [press, lathe], path: '{device}.csv', label: y }", "press.csv and 1 more")]
    [InlineData("{ name: machines, path: /nowhere/machines.csv, label: y }", "/nowhere/machines.csv")]
    [InlineData("machines", "dataset 'machines'")]
    public async Task Says_in_one_line_that_data_of_devices_was_not_looked_for(string dataset, string named)
    {
        using var bench = new Bench();
        bench.Write(
            "job.yaml",
            $$"""
            job: elsewhere
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{{dataset}}]
            model: { kind: softmax }
            """
        );

        var outcome = await Outcome.OfAsync("job", "validate", bench["job.yaml"]);

        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.StartsWith("not checked: ", outcome.Error, StringComparison.Ordinal);
        Assert.Contains(
            $"{named}; the file must be on the gateways that learn from it",
            Assert.Single(outcome.Error.TrimEnd().Split('\n')),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Misses_the_file_of_one_device_where_those_of_others_are_here()
    {
        using var bench = new Bench();
        bench.Write("press.csv", Bench.Csv());
        bench.Write(
            "job.yaml",
            """
            job: one missing
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: machines, devices: [press, lathe], path: '{device}.csv', label: y }]
            model: { kind: softmax }
            """
        );

        (await Outcome.OfAsync("job", "validate", bench["job.yaml"])).IsRefusal(ExitCode.BadData, "lathe.csv", "does not exist");
    }
}
