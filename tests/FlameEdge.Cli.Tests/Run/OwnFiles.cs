using System.IO.Compression;
using System.Text;
using System.Text.Json;
using FlameEdge.Planning;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Run;

/// <summary>A user's folder of CSV files, and runs on them with a few small trees.</summary>
internal sealed class OwnFiles : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private int _files;

    public string Out => this["out"];

    public string Job => Path.Combine(Out, "job.yaml");

    /// <summary>What the last run found in the files.</summary>
    public JsonElement Description => Result(Out).GetProperty("data").GetProperty("description");

    public IEnumerable<string> Devices => Result(Out).GetProperty("data").GetProperty("datasets").EnumerateObject().Select(one => one.Name);

    public IEnumerable<string?> Classes => Description.GetProperty("classes").EnumerateArray().Select(name => name.GetString());

    public IEnumerable<string?> Features =>
        Description.GetProperty("features").EnumerateArray().Select(one => one.GetProperty("column").GetString());

    public string this[string name] => _folder[name];

    public static JsonElement Result(string folder) => JsonElement.Parse(File.ReadAllText(Path.Combine(folder, "result.json")));

    public static string? ModelIn(string folder) => Result(folder).GetProperty("model").GetString();

    public static JobSpec Read(JobOutline job) => new JobSettings([], new(), Encoding: null).Read(job.Tree());

    public void Dispose() => _folder.Dispose();

    /// <summary>Writes a press whose heat shows its state. No two have the same rows.</summary>
    public string Press(string name, string header = "heat,noise,state")
    {
        var offset = ++_files;
        return Table(name, header, row => $"{(row % 2 * 40) + (row % 7)}.5,{(row * 5 % 11) + offset},{(row % 2 == 0 ? "ok" : "hot")}");
    }

    public string Table(string name, string header, Func<int, string> row, int rows = 60) =>
        Write(name, string.Concat(Enumerable.Range(0, rows).Select(row).Prepend(header).Select(line => $"{line}\n")));

    public string Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[name])!);
        using var file = File.Create(this[name]);
        var isPacked = name.EndsWith(".gz", StringComparison.OrdinalIgnoreCase);
        using Stream content = isPacked ? new GZipStream(file, CompressionLevel.Fastest) : file;
        content.Write(Encoding.UTF8.GetBytes(text));
        return this[name];
    }

    public Task<Outcome> RunAsync(params string[] args) =>
        Outcome.OfAsync(["run", "--out", Out, "--set", "model.trees=6", "--set", "model.depth=2", .. args]);

    /// <summary>A run that must succeed.</summary>
    public async Task<Outcome> LearnAsync(params string[] args)
    {
        var run = await RunAsync(args);
        Assert.True(run.Code == ExitCode.Ok, run.Error + run.Output);
        return run;
    }

    /// <summary>Runs the saved job, which must give the model of the last run.</summary>
    public async Task AssertJobRepeatsAsync()
    {
        var again = await Outcome.OfAsync("run", Job, "--out", this["again"]);
        Assert.True(again.Code == ExitCode.Ok, again.Error);
        Assert.Equal(ModelIn(Out), ModelIn(this["again"]));
    }
}
