using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Benchmarks.Many;

/// <summary>What a round of <c>flame-edge run</c> costs with many trainers, each with a file of 32 rows.</summary>
internal static class ManyTrainers
{
    private const int Rounds = 9;

    // The first rounds compile the code, and the process may have ended when the last one is read.
    private const int FirstMeasured = 4;
    private const int LastMeasured = Rounds - 1;

    public static async Task RunAsync(int trainers, string[] options, TextWriter output)
    {
        using var folder = new TemporaryFolder();
        string[] devices = [.. Enumerable.Range(0, trainers).Select(static trainer => $"press-{trainer}")];
        var lines = Corners.Csv("rows", [0, 1, 2], after: 0).Split('\n');
        foreach (var (index, device) in devices.Index())
        {
            await File.WriteAllLinesAsync(folder[$"{device}.csv"], [lines[0], .. lines.Skip(1 + (index % 2000)).Take(32)]);
        }

        var job = $$"""
            job: many
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: presses, devices: [{{string.Join(", ", devices)}}], path: "{device}.csv", label: label }]
            model: { kind: softmax }
            training: { learningRate: 0.1, batchSize: 16 }
            rounds: { count: {{Rounds}}, deadline: 5m, patience: 10m }
            """;
        var seconds = new List<double>();
        var peakBytes = 0L;
        await ToolRun.RunAsync(folder.Path, job, options, (line, tool) =>
        {
            if (seconds.Count < LastMeasured && line.StartsWith($"round {seconds.Count + 1}/{Rounds} ", StringComparison.Ordinal))
            {
                tool.Refresh();
                seconds.Add(tool.TotalProcessorTime.TotalSeconds);
                peakBytes = tool.PeakWorkingSet64;
                output.WriteLine(line);
            }
        });
        var round = (seconds[^1] - seconds[FirstMeasured - 1]) / (LastMeasured - FirstMeasured);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{trainers} trainers: {seconds[0]:0.0} CPU s up to round 1, then {round:0.00} CPU s a round; {peakBytes >> 20} MB"
            )
        );
    }
}
