using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Cli;
using FlameEdge.Testing;

namespace FlameEdge.Benchmarks.Predicting;

/// <summary>What a picture costs on a pretrained network, in learning and in predicting, beside a bare session and the decoding.</summary>
internal static class PictureFigures
{
    private const int Factor = 10;
    private const double MaxTimeRatio = 1.3;
    private const double MaxMemoryRatio = 2;
    private const long MaxSentBytes = 2_000_000;

    // The bare session takes turns while the tool runs, so that both meet the same load of the machine.
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(700);
    private static readonly TimeSpan s_longestRun = TimeSpan.FromMinutes(30);

    /// <summary>Writes a table. Returns false if a figure misses its goal.</summary>
    /// <param name="network">A network of 3 x 224 x 224 with the outputs that both kinds of job need.</param>
    /// <param name="pictures">A folder with a subfolder for each class. Its pictures are repeated as often as needed.</param>
    /// <param name="count">The pictures of the smaller runs.</param>
    public static bool Run(TextWriter output, string network, string pictures, int count)
    {
        using var folder = new TemporaryFolder();
        string[] files = [.. Directory.GetDirectories(pictures).SelectMany(Directory.GetFiles).Order(StringComparer.Ordinal)];
        int[] sizes = [count, Factor * count];
        Array.ForEach(sizes, size => Copy(files, size, folder[$"{size}"]));
        File.Copy(network, folder["network.onnx"]);
        using var bare = new BarePictures(network, files);
        output.WriteLine($"| work | ms a picture | bare | ratio | MB with {sizes[0]} | MB with {sizes[1]} | ratio | MB sent |");
        output.WriteLine("|---|---:|---:|---:|---:|---:|---:|---:|");
        var isGood = true;
        foreach (var (name, predicts) in new[] { ("classes", "class"), ("good parts", "input") })
        {
            string Out(int size) => folder[$"{predicts}-{size}"];
            var learned = Array.ConvertAll(sizes, size =>
                Measure(bare, "run", JobOf(folder, predicts, size), "--simulate", "--out", Out(size))
            );
            var rounds = JsonNode.Parse(File.ReadAllText(Path.Combine(Out(sizes[1]), "result.json")))!["rounds"]!.AsArray();
            isGood &= Write(output, $"learn {name}", learned, sizes, rounds.Sum(static round => (long)round!["bytesUp"]!));
            var predictor = Path.Combine(Out(count), "predictor.onnx");
            var predicted = Array.ConvertAll(sizes, size => Measure(bare, "model", "predict", predictor, folder[$"{size}"]));
            isGood &= Write(output, $"predict {name}", predicted, sizes, sentBytes: null);
        }

        return isGood;
    }

    /// <summary>Runs the tool, and writes the processor seconds and the peak megabytes of the process.</summary>
    public static async Task<int> RunOneAsync(string[] command)
    {
        using var own = FlameEdge.Files.OwnProcess.Claim();
        await using var error = new StringWriter(CultureInfo.InvariantCulture);
        var code = await FlameEdgeHost.RunAsync(command, null, null, TextWriter.Null, error, CancellationToken.None);
        using var process = Process.GetCurrentProcess();
        Console.WriteLine(FormattableString.Invariant($"{process.TotalProcessorTime.TotalSeconds} {process.PeakWorkingSet64 / 1e6}"));
        await Console.Error.WriteAsync(code == 0 ? "" : error.ToString());
        return code;
    }

    // The difference of the two runs leaves out what a start costs.
    private static bool Write(
        TextWriter output,
        string work,
        (double Seconds, double Peak, double Bare)[] runs,
        int[] sizes,
        long? sentBytes
    )
    {
        var (small, large) = (runs[0], runs[1]);
        var each = (large.Seconds - small.Seconds) / (sizes[1] - sizes[0]);
        var time = FormattableString.Invariant($"{each * 1e3:0.0} | {large.Bare * 1e3:0.0} | {each / large.Bare:0.00}");
        var memory = FormattableString.Invariant($"{small.Peak:0} | {large.Peak:0} | {large.Peak / small.Peak:0.00}");
        output.WriteLine(FormattableString.Invariant($"| {work} | {time} | {memory} | {sentBytes / 1e6:0.00} |"));
        return each <= MaxTimeRatio * large.Bare && large.Peak <= MaxMemoryRatio * small.Peak && sentBytes is null or <= MaxSentBytes;
    }

    private static (double Seconds, double Peak, double Bare) Measure(BarePictures bare, params string[] command)
    {
        string[] arguments = [typeof(PictureFigures).Assembly.Location, "pictures-tool", .. command];
        var start = new ProcessStartInfo("dotnet", arguments) { UseShellExecute = false, RedirectStandardOutput = true };
        using var process = Process.Start(start)!; // It has started, or has thrown.
        var began = Stopwatch.GetTimestamp();
        List<double> turns = [];
        do
        {
            turns.Add(bare.SecondsOfPicture());
        } while (!process.WaitForExit(s_pause) && Stopwatch.GetElapsedTime(began) < s_longestRun);

        if (!process.HasExited || process.ExitCode != 0)
        {
            process.Kill();
            throw new InvalidOperationException($"flame-edge {string.Join(' ', command)} has failed, or has not ended in time");
        }

        var figures = Array.ConvertAll(process.StandardOutput.ReadToEnd().Split(' '), static one =>
            double.Parse(one, CultureInfo.InvariantCulture)
        );
        return (figures[0], figures[1], turns.Average());
    }

    private static void Copy(string[] files, int count, string folder)
    {
        for (var at = 0; at < count; at++)
        {
            var file = files[(long)at * files.Length / count];
            var ofClass = Directory.CreateDirectory(Path.Combine(folder, Path.GetFileName(Path.GetDirectoryName(file))!));
            File.Copy(file, Path.Combine(ofClass.FullName, $"{at}{Path.GetExtension(file)}"));
        }
    }

    private static string JobOf(TemporaryFolder folder, string predicts, int size)
    {
        var path = folder[$"{predicts}-{size}.yaml"];
        File.WriteAllText(
            path,
            $$"""
            job: pictures
            predict: {{predicts}}
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: site, path: "{{size}}", format: images, holdOut: 20% }]
            model: { kind: onnx, path: network.onnx, lastLayer: solved }
            training: { threads: 1 }
            """
        );
        return path;
    }
}
