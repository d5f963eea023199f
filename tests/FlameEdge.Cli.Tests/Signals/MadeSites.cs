using System.Text.Json.Nodes;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Invented sites whose classes <c>ok</c> and <c>worn</c> differ in the direction of stripes, or in the pitch of a tone.</summary>
internal sealed class MadeSites : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly PortableRandom _random = new(67);

    public string Out => _folder["out"];

    public string Model => _folder["out", "predictor.onnx"];

    public JsonNode LastRound => JsonNode.Parse(File.ReadAllText(_folder["out", "result.json"]))!["rounds"]!.AsArray()[^1]!;

    public IReadOnlyList<string> Doubts => JobResult.Read(_folder["out", "result.json"]).Doubts ?? [];

    public string SavedJob => File.ReadAllText(_folder["out", "job.yaml"]);

    public string this[string name] => _folder[name];

    public void Dispose() => _folder.Dispose();

    public string Write(string name, byte[] content)
    {
        Directory.CreateDirectory(_folder[name.Split('/')[..^1]]);
        File.WriteAllBytes(_folder[name], content);
        return _folder[name];
    }

    public string Write(string name, IEnumerable<string> lines) =>
        Write(name, System.Text.Encoding.UTF8.GetBytes(string.Join('\n', lines)));

    public byte[][] Stripes(bool isWorn) =>
        [
            .. Enumerable
                .Range(0, 8)
                .Select(y => Enumerable.Range(0, 8).Select(x => (byte)((150 * ((isWorn ? x : y) % 2)) + _random.Below(100))).ToArray()),
        ];

    public double[] Tone(bool isWorn, int samples)
    {
        var phase = _random.Uniform(0, 2 * Math.PI);
        return
        [
            .. Enumerable
                .Range(0, samples)
                .Select(at => Math.Round((0.5 * Math.Sin(((isWorn ? 2.2 : 0.6) * at) + phase)) + _random.Uniform(-0.1, 0.1), 4)),
        ];
    }

    public string Pictures(string site, int count) => Folder(site, count, "png", isWorn => PictureBytes.Grey(Stripes(isWorn)));

    public string Recordings(string site, int count, int samples) =>
        Folder(site, count, "wav", isWorn => new WavBytes().Of(Tone(isWorn, samples)));

    /// <summary>Runs a job with these keys beside its topology.</summary>
    public Task<Outcome> RunJobAsync(string keys) => RunAsync(WriteJob(keys));

    /// <summary>Writes a job with these keys beside its topology.</summary>
    public string WriteJob(string keys)
    {
        const string Head = """
            job: made
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            """;
        return Write("job.yaml", [Head, keys]);
    }

    public async Task<Outcome> RunAsync(params string[] arguments)
    {
        var run = await Outcome.OfAsync(["run", .. arguments, "--out", Out, "--simulate"]);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        return run;
    }

    public async Task<Outcome> PredictAsync(string path, params string[] options)
    {
        var predicted = await Outcome.OfAsync(["model", "predict", Model, path, .. options]);
        Assert.True(predicted.Code == ExitCode.Ok, predicted.Error);
        return predicted;
    }

    private string Folder(string site, int count, string ending, Func<bool, byte[]> content)
    {
        for (var number = 0; number < count; number++)
        {
            Write($"{site}/{(number % 2 == 1 ? "worn" : "ok")}/{number}.{ending}", content(number % 2 == 1));
        }

        return _folder[site];
    }
}
