using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing;

namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>Runs jobs with a built flame-edge, one at a time and without a broker, and scores the models that they leave.</summary>
internal sealed class DrivenTool(string program)
{
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(10);

    /// <summary>The processor time of all jobs so far.</summary>
    public TimeSpan Used { get; private set; }

    /// <summary>The bytes of each packet so far.</summary>
    public List<long> Packets { get; } = [];

    /// <summary>Runs one job with the helper and all these targets. Only the helper may lend.</summary>
    public async Task<Outcome[]> CanoeAsync(FaultCase played, LabelledRow[] helper, Target[] targets, bool collaborates)
    {
        using var folder = new TemporaryFolder();
        string[] devices = ["helper", .. targets.Select(static (_, at) => $"target-{at}")];
        string[] sites = [.. targets.Select(static (_, at) => $"site_{at + 1}")];
        foreach (var (device, rows) in devices.Zip(targets.Select(static target => target.Rows).Prepend(helper)))
        {
            await WriteAsync(folder[$"{device}.csv"], rows);
        }

        var job = $$"""
            job: labels
            seed: {{played.Seed}}
            topology:
              roles: [{ name: site, isDataConsumer: true }]
              channels:
                - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets: [{ name: machines, devices: [{{string.Join(
                ", ",
                devices
            )}}], path: "{device}.csv", label: state, standardize: pooled }]
            model: { kind: mlp, hidden: [64, 32] }
            training: { batchSize: 16 }
            canoe:
              classes: [{{string.Join(", ", Enumerable.Range(0, played.Pair.Classes).Select(Name))}}]
              denied: [{{string.Join(", ", sites)}}]
              collaborates: {{(collaborates ? "true" : "false")}}
            """;
        await File.WriteAllTextAsync(folder["job.yaml"], job);
        await RunAsync(folder, "job.yaml");
        var received = File.ReadLines(folder["out", "events.jsonl"])
            .Select(static line => JsonNode.Parse(line)!)
            .Where(static one => (string?)one["event"] == "received")
            .ToLookup(static one => (string)one["site"]!, static one => (long)one["bytes"]!, StringComparer.Ordinal);
        Packets.AddRange(received.SelectMany(static bytes => bytes));
        return
        [
            .. targets.Zip(sites, (target, site) =>
                new Outcome(played, target, Predict(folder["out", site], played), received[site].Sum())
            ),
        ];
    }

    /// <summary>Runs <c>flame-edge run target.csv helper.csv --label state</c>.</summary>
    public async Task<Outcome> FederatedAsync(FaultCase played, Target target)
    {
        using var folder = new TemporaryFolder();
        await WriteAsync(folder["target.csv"], target.Rows);
        await WriteAsync(folder["helper.csv"], played.Helper);
        await RunAsync(folder, "target.csv", "helper.csv", "--label", "state");
        var rounds = JsonNode.Parse(await File.ReadAllTextAsync(folder["out", "result.json"]))!["rounds"]!.AsArray();
        var bytes = rounds.Sum(static round => (long)round!["bytesUp"]! + (long)round["bytesDown"]!);
        return new(played, target, Predict(folder["out"], played), bytes);
    }

    private async Task RunAsync(TemporaryFolder folder, params string[] arguments)
    {
        using var bound = new CancellationTokenSource(s_longest);
        var before = TimeOfEndedChildren();
        var command = new ProcessStartInfo(program, ["run", .. arguments, "--simulate", "--out", "out"])
        {
            WorkingDirectory = folder.Path,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var tool = Process.Start(command)!;
        try
        {
            var said = await Task.WhenAll(tool.StandardOutput.ReadToEndAsync(bound.Token), tool.StandardError.ReadToEndAsync(bound.Token));
            await tool.WaitForExitAsync(bound.Token);
            if (tool.ExitCode != 0)
            {
                throw new InvalidOperationException($"{program} has ended with {tool.ExitCode}:\n{string.Concat(said)}");
            }
        }
        finally
        {
            tool.Kill();
        }

        Used += TimeOfEndedChildren() - before;
    }

    // The 14th and 15th figures after the process's name are its children's time in the program and in the kernel, in steps of 10 ms.
    private static TimeSpan TimeOfEndedChildren()
    {
        var figures = File.ReadAllText("/proc/self/stat").Split(") ")[^1].Split(' ');
        return TimeSpan.FromMilliseconds(10 * figures[13..15].Sum(static ticks => long.Parse(ticks, CultureInfo.InvariantCulture)));
    }

    private static int[] Predict(string results, FaultCase played)
    {
        using var predictor = Predictor.Open(Path.Combine(results, "predictor.onnx"));
        int[] columns = [.. predictor.Columns.Numbers.Select(NumberIn)];
        float[] values = [.. played.Test.SelectMany(row => columns.Select(column => row.Values[column]))];
        return [.. predictor.Predict(new(played.Test.Length, values, [])).Select(static answer => NumberIn(answer.Class))];
    }

    private static Task WriteAsync(string path, LabelledRow[] rows)
    {
        var header = string.Join(',', rows[0].Values.Select(static (_, column) => $"v{column}").Append("state"));
        var lines = rows.Select(static row =>
            string.Join(',', row.Values.Select(static x => x.ToString(CultureInfo.InvariantCulture)).Append(Name(row.Label)))
        );
        return File.WriteAllLinesAsync(path, lines.Prepend(header));
    }

    private static string Name(int label) => $"c{label}";

    private static int NumberIn(string name) => int.Parse(name.AsSpan(1), CultureInfo.InvariantCulture);
}
