using System.Diagnostics;

namespace FlameEdge.Testing.Channels;

/// <summary>A broker's program with a folder of its own; killed and removed when disposed.</summary>
public abstract class BrokerProcess(string folder, int port) : IAsyncDisposable
{
    private const int MostStarts = 3;

    private Process? _process;

    /// <summary>The port it listens on for MQTT; the same after a restart.</summary>
    public int Port => port;

    /// <summary>The port of its listener for clients that show certificates, where it was given files for one.</summary>
    public virtual int TlsPort => port;

    /// <summary>The running process's id.</summary>
    public int Id => _process?.Id ?? throw new InvalidOperationException("it does not run");

    /// <summary>Its folder.</summary>
    protected string Folder => folder;

    /// <summary>How long a start may take.</summary>
    protected virtual TimeSpan StartTimeout => Eventually.Limit;

    /// <summary>Starts it again on the same port, with what it had saved or without.</summary>
    public async Task StartAgainAsync(bool keepsData = true)
    {
        if (!keepsData)
        {
            Forget();
        }

        var start = Command();
        start.WorkingDirectory = folder;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        _process = Process.Start(start) ?? throw new InvalidOperationException($"{start.FileName} did not start");
        SocketThreads.IncludeServer(_process.Id);
        _process.OutputDataReceived += static (_, _) => { };
        _process.ErrorDataReceived += static (_, _) => { };
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        await ListensAsync(port);
    }

    /// <summary>Starts a new broker. If another program has taken its port meanwhile, it starts again on another.</summary>
    /// <param name="configure">Chooses ports and writes the broker's files.</param>
    /// <param name="morePorts">Further ports on which it must listen.</param>
    protected static async Task<T> StartOnFreePortAsync<T>(Func<Task<T>> configure, Func<T, int[]>? morePorts = null)
        where T : BrokerProcess
    {
        for (var start = 1; ; start++)
        {
            var broker = await configure();
            try
            {
                await broker.StartFirstAsync(morePorts?.Invoke(broker) ?? []);
                return broker;
            }
            catch (InvalidOperationException) when (start < MostStarts)
            {
                await broker.DisposeAsync();
            }
        }
    }

    /// <summary>Waits until it listens on one of its ports.</summary>
    /// <exception cref="InvalidOperationException">It has ended instead.</exception>
    protected Task ListensAsync(int port) => FreePort.UntilOpenAsync(port, StartTimeout, () => _process?.HasExited != false);

    /// <summary>Ends it as a power cut would.</summary>
    public virtual async Task KillAsync()
    {
        if (_process is { } running)
        {
            running.Kill(entireProcessTree: true);
            await running.WaitForExitAsync();
            running.Dispose();
            _process = null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        Directory.Delete(folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    /// <summary>The first of these files that exists; the test is skipped, or with CI=true fails, where none does.</summary>
    protected static string Require(string absent, params string[] candidates)
    {
        if (candidates.FirstOrDefault(File.Exists) is { } found)
        {
            return found;
        }

        if (Environment.GetEnvironmentVariable("CI") == "true")
        {
            Xunit.Assert.Fail(absent);
        }

        Xunit.Assert.Skip(absent);
        throw new InvalidOperationException(absent); // Skip has thrown.
    }

    /// <summary>What starts it.</summary>
    protected abstract ProcessStartInfo Command();

    /// <summary>Removes what it has saved.</summary>
    protected abstract void Forget();

    private async Task StartFirstAsync(int[] morePorts)
    {
        if (await FreePort.IsOpenAsync(port))
        {
            throw new InvalidOperationException($"another program listens on port {port}");
        }

        await StartAgainAsync();
        await Task.WhenAll(morePorts.Select(ListensAsync));
    }
}
