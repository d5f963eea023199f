using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Plants;

/// <summary>Trees that <c>flame-edge run</c> learned from a set, and how <c>model predict</c> does with them on its test file.</summary>
/// <param name="Result">The run.</param>
/// <param name="Figure">Macro F1, or the mean absolute error.</param>
/// <param name="Outputs">Number of classes, or 1 for a number.</param>
/// <param name="Unsure">The share of test rows about which a monitor could ask a question.</param>
/// <param name="Cpu">Processor time of this process during the run, with all workers and the broker.</param>
internal sealed record PlantRun(JobResult Result, double Figure, int Outputs, double Unsure, TimeSpan Cpu)
{
    // A monitor asks no question while its model is surer than this.
    private const double Sure = 0.95;

    /// <summary>Mean bytes that the aggregator sent in a round, with the messages around the model.</summary>
    public double BytesDown => Result.Rounds.Average(round => round.BytesDown);

    /// <summary>Bytes of one device's update.</summary>
    public long BytesUp => Result.Rounds[^1].UpdateBytes.After / Result.Rounds[^1].Verdicts.Count;

    public static async Task<PlantRun> OfAsync(PlantSet set, int seed)
    {
        using var folder = new TemporaryFolder();
        var before = Environment.CpuUsage.TotalTime;
        await CallAsync("run", set.WriteJob(folder), "--out", folder["out"], "--set", $"seed={seed}");
        var cpu = Environment.CpuUsage.TotalTime - before;
        var result = JobResult.Read(folder["out", "result.json"]);
        var predictor = folder["out", "predictor.onnx"];
        var predicted = JsonNode.Parse(await CallAsync("model", "predict", predictor, set.TestFile, "--format", "json"))!;
        if (set.IsNumber)
        {
            return new(result, (double)predicted["numbers"]![0]!["mae"]!, 1, 0, cpu);
        }

        var matrix = JsonSerializer.Deserialize(predicted["matrix"], RoundsJson.Default.ConfusionMatrix)!;
        var unsure = predicted["rows"]!.AsArray().Average(row => (double?)row!["confidence"] <= Sure ? 1.0 : 0);
        return new(result, MacroF1(matrix), matrix.Classes.Count, unsure, cpu);
    }

    private static double MacroF1(ConfusionMatrix matrix)
    {
        var classes = Enumerable.Range(0, matrix.Classes.Count).ToList();
        return classes.Average(one => 2.0 * matrix[one, one] / classes.Sum(other => matrix[one, other] + matrix[other, one]));
    }

    private static async Task<string> CallAsync(params string[] arguments)
    {
        var (code, output, error) = await Command.CallAsync(arguments);
        Assert.True(code == ExitCode.Ok, $"flame-edge {string.Join(' ', arguments)} ended with {code}:\n{error}");
        return output;
    }
}
