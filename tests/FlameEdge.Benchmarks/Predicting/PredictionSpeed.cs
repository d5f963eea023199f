using System.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Benchmarks.Predicting;

/// <summary>The time and the memory of one prediction, beside a bare session of ONNX Runtime on the same file.</summary>
internal static class PredictionSpeed
{
    // A turn takes a few milliseconds, so most turns are not interrupted by other programs.
    private const int CallsInTurn = 200;
    private const double MaxRatio = 1.5;
    private const int MaxBytes = 1000;

    // The .NET runtime compiles a method again after it has run for a while.
    private static readonly TimeSpan s_warmUp = TimeSpan.FromSeconds(3);

    private static readonly Dictionary<string, object?> s_row = new(StringComparer.Ordinal)
    {
        ["temperature"] = 78.2,
        ["vibration"] = 2.3,
        ["pressure"] = 146.0,
        ["current"] = 36.0,
    };

    /// <summary>Writes a table. Returns false if a prediction differs from the session's, is too slow, or allocates too much.</summary>
    public static async Task<bool> RunAsync(TextWriter output, int turns)
    {
        var files = Directory.GetFiles(Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines"), "press-*.csv");
        ModelSpec[] models = [new() { Kind = "softmax" }, new() { Kind = "mlp", Hidden = [64, 32] }, new() { Kind = "trees" }];
        await output.WriteLineAsync("| model | `Predict`, µs | session, µs | ratio | `Predict`, bytes | session, bytes |");
        await output.WriteLineAsync("|---|---:|---:|---:|---:|---:|");
        var isGood = true;
        foreach (var model in models)
        {
            using var result = await FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(files, "state", model));
            var file = Directory.GetFiles(result.Folder, "predictor.onnx", SearchOption.AllDirectories).Single();
            isGood &= Compare(output, model.Kind, file, turns);
        }

        return isGood;
    }

    private static bool Compare(TextWriter output, string kind, string file, int turns)
    {
        using var model = FlameEdgeModel.Open(file);
        using var options = new SessionOptions();
        options.IntraOpNumThreads = 1;
        using var session = new InferenceSession(file, options);
        using var run = new RunOptions();
        float[] row = [.. model.Features.Select(static name => Convert.ToSingle(s_row[name], provider: null))];
        var numbers = new float[row.Length];
        using var input = OrtValue.CreateTensorValueFromMemory(numbers, [1, numbers.Length]);
        var probabilities = new float[model.Classes.Count];
        using var result = OrtValue.CreateTensorValueFromMemory(probabilities, [1, probabilities.Length]);
        OrtValue[] inputs = [input];
        OrtValue[] results = [result];
        string[] inputNames = ["numbers"];
        string[] outputNames = ["probabilities"];
        Func<double> own = () => model.Predict(s_row).Probabilities[0];
        Func<double> bare = () =>
        {
            row.CopyTo(numbers, 0);
            session.Run(run, inputNames, inputs, outputNames, results);
            return probabilities[0];
        };

        for (var began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began) < s_warmUp; )
        {
            _ = (Turn(own), Turn(bare));
        }

        var pairs = Enumerable.Range(0, turns).Select(_ => (Own: Turn(own), Bare: Turn(bare))).ToList();
        var ownTime = Median(pairs.Select(static pair => pair.Own.Microseconds));
        var bareTime = Median(pairs.Select(static pair => pair.Bare.Microseconds));
        var ownBytes = Median(pairs.Select(static pair => pair.Own.Bytes));
        var bareBytes = Median(pairs.Select(static pair => pair.Bare.Bytes));
        output.WriteLine(
            FormattableString.Invariant(
                $"| {kind} | {ownTime:0.0} | {bareTime:0.0} | {ownTime / bareTime:0.00} | {ownBytes:0} | {bareBytes:0} |"
            )
        );
        return own().Equals(bare()) && ownTime <= MaxRatio * bareTime && ownBytes <= MaxBytes;
    }

    private static (double Microseconds, double Bytes) Turn(Func<double> predict)
    {
        var allocated = GC.GetAllocatedBytesForCurrentThread();
        var began = Stopwatch.GetTimestamp();
        for (var call = 0; call < CallsInTurn; call++)
        {
            predict();
        }

        var time = Stopwatch.GetElapsedTime(began);
        return (time.TotalMicroseconds / CallsInTurn, (GC.GetAllocatedBytesForCurrentThread() - allocated) / (double)CallsInTurn);
    }

    private static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted[sorted.Length / 2];
    }
}
