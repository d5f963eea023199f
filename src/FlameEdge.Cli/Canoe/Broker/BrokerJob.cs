using System.Diagnostics;
using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Canoe.Broker;

/// <summary>Runs a job as one process per worker over a broker, as it would run on gateways.</summary>
internal static class BrokerJob
{
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(10);

    /// <summary>Runs every worker to its end; each leaves its results in FOLDER/WORKER.</summary>
    /// <exception cref="JobFailedException">A worker ended with an error, or the workers took longer than ten minutes.</exception>
    public static async Task RunAsync(
        string job,
        Uri broker,
        string folder,
        IReadOnlyList<string> workers,
        CancellationToken cancellationToken
    )
    {
        using var bound = new Deadline(s_longest, TimeProvider.System, cancellationToken);
        var processes = workers
            .Select(worker =>
                Start(["run", job, "--broker", broker.ToString().TrimEnd('/'), "--worker", worker, "--out", Path.Combine(folder, worker)])
            )
            .ToList();
        try
        {
            var outputs = processes.ConvertAll(process =>
                (Out: process.StandardOutput.ReadToEndAsync(bound.Token), Error: process.StandardError.ReadToEndAsync(bound.Token))
            );
            foreach (var (i, process) in processes.Index())
            {
                await process.WaitForExitAsync(bound.Token);
                await outputs[i].Out;
                var error = await outputs[i].Error;
                if (process.ExitCode != 0)
                {
                    throw new JobFailedException(
                        $"{workers[i]} of {job} ended with exit code {process.ExitCode}: {error.Trim().Split('\n')[^1]}"
                    );
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new JobFailedException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{job} did not end within {s_longest.TotalMinutes:0} minutes; look at {folder}"
                )
            )
            {
                IsTimeout = true,
            };
        }
        finally
        {
            foreach (var process in processes)
            {
                if (!process.HasExited)
                {
                    process.Kill(entireProcessTree: true);
                }

                process.Dispose();
            }
        }
    }

    // A built tool is started with dotnet. A published tool is its own executable.
    private static Process Start(string[] arguments)
    {
        var built = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");
        var start = File.Exists(built)
            ? new ProcessStartInfo("dotnet", [built, .. arguments])
            : new ProcessStartInfo(Environment.ProcessPath!, arguments); // A running program always has a path.
        start.UseShellExecute = false;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        return Process.Start(start)!; // Without the shell, Start never returns null.
    }
}
