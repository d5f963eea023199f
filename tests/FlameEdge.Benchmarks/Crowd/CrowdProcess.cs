using System.Diagnostics;
using System.Threading.Channels;

namespace FlameEdge.Benchmarks.Crowd;

/// <summary>A process of the measurement, and its lines of output.</summary>
internal sealed class CrowdProcess : IDisposable
{
    private readonly Process _process;

    public CrowdProcess(string program, IEnumerable<string> arguments, Action<CrowdProcess, string> printed)
    {
        _process = new()
        {
            StartInfo = new(program, arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                UseShellExecute = false,
            },
        };

        // One agent collects its garbage every 2 MB. Hundreds in one process get 32 MB together.
        _process.StartInfo.Environment["DOTNET_GCgen0MaxBudget"] = "2000000";
        _process.OutputDataReceived += (_, line) => printed(this, line.Data ?? "");
        _process.Start();
        _process.BeginOutputReadLine();
    }

    public int Id => _process.Id;

    /// <summary>Starts this program again in another mode, or a native program with that mode.</summary>
    public static CrowdProcess OfMode(
        string[] arguments,
        ChannelWriter<(CrowdProcess From, string Line)>? lines = null,
        string? native = null
    ) =>
        new(native ?? "dotnet", native is null ? [typeof(CrowdProcess).Assembly.Location, .. arguments] : arguments, (from, line) =>
            lines?.TryWrite((from, line))
        );

    /// <summary>The resident memory of a process, in bytes.</summary>
    public static long ResidentBytesOf(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.WorkingSet64;
    }

    /// <summary>Sends it a line.</summary>
    public void Continue() => _process.StandardInput.WriteLine();

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
