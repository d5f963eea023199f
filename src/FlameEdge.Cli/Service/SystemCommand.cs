using System.ComponentModel;
using System.Diagnostics;

namespace FlameEdge.Cli.Service;

/// <summary>Runs a program of the system, without a shell.</summary>
internal static class SystemCommand
{
    private const int NotFound = 127;

    // Copying the state of a large gateway on an SD card takes minutes.
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(30);

    /// <summary>Returns the exit code, and the output or, after a failure, the errors.</summary>
    public static async Task<(int Code, string Text)> RunAsync(string[] command)
    {
        using var process = new Process
        {
            StartInfo = new(command[0], command[1..])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            },
        };
        try
        {
            process.Start();
        }
        catch (Win32Exception)
        {
            return (NotFound, "it is not installed");
        }

        await using var limit = TimeProvider.System.CreateTimer(_ => process.Kill(), null, s_timeout, Timeout.InfiniteTimeSpan);
        var texts = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return (process.ExitCode, texts[process.ExitCode == 0 ? 0 : 1].Trim());
    }
}
