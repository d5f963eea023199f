using FlameEdge.Cli.Maps;

namespace FlameEdge.Cli.Tests.Running;

/// <summary>A new run leaves no result of the former one in its folder, and deletes nothing else.</summary>
public sealed class FormerResultTests : IDisposable
{
    private static readonly Dictionary<string, string[]> s_jobs = new(StringComparer.Ordinal)
    {
        ["plain"] = [],
        ["trees"] = ["model: { kind: trees }"],
        ["personal"] = ["personal: { kind: ditto, lambda: 0.1, holdOut: 20% }"],
        ["two personal"] =
        [
            "personal: { kind: ditto, lambda: 0.1 }",
            "datasets: [{ name: pumps, devices: [a, b], path: '{device}.csv', label: state }]",
        ],
        ["experiments"] = [Plant.Experiments],
        ["Canoe"] = [Plant.Sites, "model: { kind: mlp, hidden: [4] }", Plant.Canoe, "rounds"],
        ["numbers"] = ["predict: number", "datasets: [{ name: a, path: a.csv, label: [heat, amps], categories: [state], holdOut: 20% }]"],
    };

    private readonly Plant _plant = new();

    public void Dispose() => _plant.Dispose();

    [Theory]
    [InlineData("personal", "personal/trainer_2.json", "plain")]
    [InlineData("personal", "personal/trainer_2.json", "two personal")]
    [InlineData("experiments", "top_1/result.json", "plain")]
    [InlineData("plain", "result.json", "experiments")]
    [InlineData("Canoe", "site_2/predictor.onnx", "plain")]
    [InlineData("trees", "importance.png", "Canoe")]
    [InlineData("numbers", "error-heat.png", "plain")]
    [InlineData("plain", "confusion.png", "numbers")]
    public async Task The_folder_ends_as_a_new_one_does(string former, string written, string next)
    {
        await CompleteAsync(former);
        Assert.Contains(written, _plant.FilesIn("out"));

        await CompleteAsync(next);
        await _plant.CompleteAsync("--out", _plant["new"]);

        Assert.Equal(_plant.FilesIn("new"), _plant.FilesIn("out"));
        Assert.Equal(NamesOfFolders("new"), NamesOfFolders("out"));

        IEnumerable<string?> NamesOfFolders(string folder) => Directory.GetDirectories(_plant[folder]).Select(Path.GetFileName).Order();
    }

    [Fact]
    public async Task The_files_of_people_stay()
    {
        await CompleteAsync("experiments");
        await _plant.CompleteAsync("--out", _plant["out/trainer_0"]);
        Directory.Move(_plant["out/top_1"], _plant["out/best_1"]);
        string[] own =
        [
            "notes.txt",
            "error-analysis.png",
            "start.safetensors",
            "job-7.yaml",
            "export-tables/a.csv",
            "personal/diary.json",
            "personal/plan_1.json",
            "top_0/notes.txt",
            "try_1/result.json",
            "try_1/model.onnx",
            "maps/test-site.map.png",
        ];
        Array.ForEach(own, name => _plant.Write($"out/{name}", "mine"));
        var kept = _plant.FilesIn("out").Where(static name => !name.StartsWith("top_0/", StringComparison.Ordinal)).Union(own).ToHashSet();

        await CompleteAsync("plain");
        await CompleteAsync("trees");

        Assert.Subset(_plant.FilesIn("out").ToHashSet(), kept);
        Assert.Equal(["notes.txt"], _plant.FilesIn("out/top_0"));
    }

    [Fact]
    public async Task A_model_in_a_folder_without_a_run_is_no_result()
    {
        _plant.Write("out/model.onnx", "mine");

        await CompleteAsync("Canoe");

        Assert.Equal("mine", File.ReadAllText(_plant["out/model.onnx"]));
    }

    [Theory]
    [InlineData("held-out-a.map.png", false)]
    [InlineData("crack-007.map.png", true)]
    public async Task Only_the_maps_of_a_run_are_deleted(string other, bool stays)
    {
        _ = new MapFolder(_plant["out/maps"]);
        _plant.Write("out/maps/test-b.map.png", "a map");
        _plant.Write($"out/maps/{other}", "a map");

        await CompleteAsync("experiments");

        Assert.DoesNotContain("maps/test-b.map.png", _plant.FilesIn("out"));
        Assert.Equal((stays, stays), (File.Exists(_plant[$"out/maps/{other}"]), Directory.Exists(_plant["out/maps"])));
    }

    [Theory]
    [InlineData("out/model.onnx")]
    [InlineData("link.onnx")]
    public async Task The_model_that_the_new_job_reads_stays(string path)
    {
        await CompleteAsync("plain");
        File.CreateSymbolicLink(_plant["link.onnx"], _plant["out/model.onnx"]);
        var model = File.ReadAllBytes(_plant["out/model.onnx"]);

        _plant.WriteJob(Plant.Experiments, $"model: {{ kind: onnx, path: {path} }}");
        await _plant.CompleteAsync();

        Assert.Equal(model, File.ReadAllBytes(_plant["out/model.onnx"]));
        Assert.DoesNotContain("predictor.onnx", _plant.FilesIn("out"));
    }

    [Fact]
    public async Task A_run_that_ends_after_some_rounds_without_a_result_leaves_the_former_model()
    {
        await _plant.CompleteAsync("--set", "optimizer={ kind: fedavgm, momentum: 0.9, rate: 1 }");
        var model = File.ReadAllBytes(_plant["out/predictor.onnx"]);

        var replay = await _plant.RunAsync("--replay", _plant["out/result.json"]);

        Assert.StartsWith("round 2 ", replay.LastLine, StringComparison.Ordinal);
        Assert.Contains("result.json", _plant.FilesIn("out"));
        Assert.Equal(model, File.ReadAllBytes(_plant["out/predictor.onnx"]));
    }

    [Theory]
    [InlineData("datasets.pumps.label=stat")]
    [InlineData("datasets.pumps.path=none.csv")]
    [InlineData("model={ kind: onnx, path: none.onnx }")]
    [InlineData("personal={ kind: fedper, tensors: [none] }")]
    [InlineData("round.count=3")]
    public async Task A_run_that_fails_before_round_1_costs_no_result(string typo)
    {
        await CompleteAsync("personal");
        var results = Results();

        var failed = await _plant.RunAsync("--set", typo);

        Assert.NotEqual(ExitCode.Ok, failed.Code);
        Assert.Equal(results, Results());

        string[] Results() =>
            [.. _plant.FilesIn("out").Where(static name => name != "events.jsonl" && !name.StartsWith("job", StringComparison.Ordinal))];
    }

    [Fact]
    public async Task A_run_that_has_stopped_before_round_1_deletes_them_when_it_is_resumed()
    {
        await CompleteAsync("personal");
        _plant.WriteJob("rounds: { count: 2, quorum: 100% }");
        File.Move(_plant["c.csv"], _plant["away.csv"]);
        Assert.Equal(ExitCode.BadData, (await _plant.RunAsync()).Code);
        File.Move(_plant["away.csv"], _plant["c.csv"]);

        await _plant.CompleteAsync("--resume");

        Assert.False(Directory.Exists(_plant["out/personal"]));
    }

    [Fact]
    public async Task A_resumed_run_deletes_no_result()
    {
        await CompleteAsync("plain");
        _plant.Write("out/personal/trainer_9.parameters", "of a process before the restart");

        await _plant.CompleteAsync("--resume");

        Assert.Contains("personal/trainer_9.parameters", _plant.FilesIn("out"));
    }

    private Task<Outcome> CompleteAsync(string job)
    {
        _plant.WriteJob(s_jobs[job]);
        return _plant.CompleteAsync();
    }
}
