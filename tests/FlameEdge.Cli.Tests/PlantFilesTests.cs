using System.Text.Json;
using FlameEdge.Cli.Tests.BadInput;

namespace FlameEdge.Cli.Tests;

/// <summary>Files of a plant that differ from machine to machine, learned from as they are.</summary>
public class PlantFilesTests
{
    private const string Job = """
        job: plant
        backend: memory
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets:
          - { name: press, path: press.csv, label: state }
          - { name: lathe, path: lathe.csv, label: state }
          - { name: mill, path: mill.csv, label: state }
          - { name: test, path: test.csv, label: state }
        evaluation: test
        model: { kind: softmax }
        training: { learningRate: 0.5, steps: 5 }
        rounds: { count: 10, quorum: 2 }
        """;

    [Fact]
    [Trait("group", "all")]
    public async Task Machines_that_met_different_states_learn_them_all()
    {
        using var bench = Plant("mill.csv", "state,heat,current\n" + Rows(row => row % 2 == 0 ? "idle,0,0" : "jammed,4,0"));

        var run = await Outcome.OfAsync("run", bench["job.yaml"], "--out", bench.Out);

        Assert.Equal(0, run.Code);
        Assert.Contains(
            "press: 20 rows; idle 10, worn 10; features current, heat; left out time (time stamp)",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Contains("completed after 10 rounds, accuracy 1.0000 on 30 rows", run.Output, StringComparison.Ordinal);
        using var result = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(bench.Out, "result.json")));
        var data = result.RootElement.GetProperty("data");
        Assert.Equal(
            ["idle", "jammed", "worn"],
            data.GetProperty("description").GetProperty("classes").EnumerateArray().Select(name => name.GetString())
        );
        Assert.Equal(10, data.GetProperty("datasets").GetProperty("lathe").GetProperty("classes").GetProperty("Worn").GetInt32());
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_machine_without_a_usable_file_is_named_and_the_others_go_on()
    {
        using var bench = Plant("mill.csv", string.Empty);

        var run = await Outcome.OfAsync("run", bench["job.yaml"], "--out", bench.Out);

        Assert.Equal(0, run.Code);
        Assert.Contains("trainer_2 does not take part: " + bench["mill.csv"], run.Output, StringComparison.Ordinal);
        Assert.Contains("workers 2/3", run.Output, StringComparison.Ordinal);
    }

    private static Bench Plant(string name, string content)
    {
        var bench = new Bench();
        bench.Write("job.yaml", Job);
        bench.Write(
            "press.csv",
            "time,current,heat,state\n" + Rows(row => $"2026-03-01T08:{row:00}:00Z,{(row % 2 == 0 ? "0,0,idle" : "4,0,worn")}")
        );
        bench.Write("lathe.csv", "current,heat,state\n" + Rows(row => row % 2 == 0 ? "0,0,idle" : "4,0,Worn"));
        bench.Write("test.csv", "current,heat,state\n" + Rows(row => row % 2 == 0 ? "0,0,idle" : "4,0,worn") + Rows(_ => "0,4,jammed", 10));
        bench.Write(name, content);
        return bench;
    }

    private static string Rows(Func<int, string> row, int count = 20) =>
        string.Concat(Enumerable.Range(0, count).Select(index => row(index) + "\n"));
}
