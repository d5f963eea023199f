using System.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;
using FlameEdge.Torch;
using static TorchSharp.torch;

namespace FlameEdge.Benchmarks.Predicting;

/// <summary>The memory of a process that predicts with a Torch module, after 10 000 and after 100 000 rows.</summary>
internal static class ModuleMemory
{
    private const double MaxRatio = 1.05;

    private static readonly Dictionary<string, object?> s_row = new(StringComparer.Ordinal)
    {
        ["temperature"] = 78.2,
        ["vibration"] = 2.3,
        ["pressure"] = 146.0,
        ["current"] = 36.0,
    };

    /// <summary>Learns a model, and measures its predictions in a new process. Returns that process's exit code.</summary>
    public static async Task<int> RunAsync()
    {
        var files = Directory.GetFiles(Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines"), "press-*.csv");
        var job = FlameEdgeJob.FromCsv(files, "state", new ModelSpec { Kind = "torch", Module = "net" });
        using var result = await FlameEdgeJob.RunAsync(job, new() { Engines = { Engine() } });
        string[] arguments = [typeof(ModuleMemory).Assembly.Location, "module-memory", Path.Combine(result.Folder, "model.safetensors")];
        using var process = Process.Start("dotnet", arguments);
        await process.WaitForExitAsync();
        return process.ExitCode;
    }

    /// <summary>Writes a table. Returns false if the memory has grown by more than 5 %. No collection is forced.</summary>
    public static bool Measure(TextWriter output, string file)
    {
        using var model = FlameEdgeModel.Open(file, Engine());
        output.WriteLine("| predictions | resident MB | ratio | µs each |");
        output.WriteLine("|---:|---:|---:|---:|");
        var (done, first, ratio) = (0, 0L, 0.0);
        foreach (var count in new[] { 10_000, 100_000, 1_000_000 })
        {
            var calls = count - done;
            var start = Stopwatch.GetTimestamp();
            for (; done < count; done++)
            {
                model.Predict(s_row);
            }

            var each = Stopwatch.GetElapsedTime(start).TotalMicroseconds / calls;
            var bytes = Environment.WorkingSet;
            first = first == 0 ? bytes : first;
            ratio = count == 100_000 ? (double)bytes / first : ratio;
            output.WriteLine($"| {count} | {bytes / 1e6:0} | {(double)bytes / first:0.000} | {each:0} |");
        }

        return ratio <= MaxRatio;
    }

    private static TorchEngine Engine() => new TorchEngine().AddModule("net", static (shape, classes) => new Net(shape[0], classes));

    // Its forward disposes nothing, as that of most users.
    private sealed class Net : nn.Module<Tensor, Tensor>
    {
        private readonly nn.Module<Tensor, Tensor> _first;
        private readonly nn.Module<Tensor, Tensor> _norm = nn.BatchNorm1d(64);
        private readonly nn.Module<Tensor, Tensor> _drop = nn.Dropout(0.2);
        private readonly nn.Module<Tensor, Tensor> _head;

        public Net(int inputs, int classes)
            : base("net")
        {
            _first = nn.Linear(inputs, 64);
            _head = nn.Linear(64, classes);
            RegisterComponents();
        }

        public override Tensor forward(Tensor input) => _head.call(_drop.call(_norm.call(_first.call(input)).relu()));
    }
}
