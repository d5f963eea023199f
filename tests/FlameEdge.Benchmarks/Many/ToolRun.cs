using System.Diagnostics;

namespace FlameEdge.Benchmarks.Many;

/// <summary>Runs a job with the tool that is built beside the benchmarks, in a process of its own.</summary>
internal static class ToolRun
{
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(20);

    /// <summary>Runs the job to its end.</summary>
    /// <param name="folder">Has the data, and gets the job and the results.</param>
    /// <param name="job">The job as YAML.</param>
    /// <param name="options">Further options of <c>run</c>.</param>
    /// <param name="take">Gets each line of the output, with the process.</param>
    public static async Task RunAsync(string folder, string job, string[] options, Action<string, Process> take)
    {
        using var bound = new CancellationTokenSource(s_longest);
        var file = Path.Combine(folder, "job.yaml");
        await File.WriteAllTextAsync(file, job, bound.Token);
        string[] arguments = [Path.Combine(AppContext.BaseDirectory, "flame-edge.dll"), "run", file, "--out", Path.Combine(folder, "out")];
        var command = new ProcessStartInfo("dotnet", [.. arguments, .. options]) { RedirectStandardOutput = true, UseShellExecute = false };
        using var tool = Process.Start(command)!;
        try
        {
            while (await tool.StandardOutput.ReadLineAsync(bound.Token) is { } line)
            {
                take(line, tool);
            }

            await tool.WaitForExitAsync(bound.Token);
        }
        finally
        {
            tool.Kill();
        }

        if (tool.ExitCode != 0)
        {
            throw new InvalidOperationException($"the tool has ended with {tool.ExitCode}");
        }
    }
}
