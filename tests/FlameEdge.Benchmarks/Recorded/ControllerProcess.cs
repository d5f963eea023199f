using System.Diagnostics;
using FlameEdge.RoundWorker;

namespace FlameEdge.Benchmarks.Recorded;

/// <summary>The tool's controller in a process of its own. Its log goes to this program's error output.</summary>
internal sealed class ControllerProcess(string broker, string folder) : IDisposable
{
    private readonly Process _process = Start(broker, folder);

    /// <summary>Processor seconds so far.</summary>
    public double CpuSeconds => ProcessUse.CpuSecondsOf(_process.Id);

    /// <summary>The most memory that it has held, in megabytes.</summary>
    public double PeakMegabytes => ProcessUse.PeakBytesOf(_process.Id) / 1e6;

    /// <summary>Kills it.</summary>
    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private static Process Start(string broker, string folder)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");
        string[] arguments = [tool, "controller", "--broker", broker, "--state", folder];
        var process = new Process
        {
            StartInfo = new("dotnet", arguments) { RedirectStandardOutput = true, UseShellExecute = false },
        };
        process.OutputDataReceived += static (_, line) => Console.Error.WriteLine(line.Data);
        process.Start();
        process.BeginOutputReadLine();
        return process;
    }
}
