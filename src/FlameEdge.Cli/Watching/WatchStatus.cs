using System.Text;
using FlameEdge.Agent.Systemd;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.State;

namespace FlameEdge.Cli.Watching;

/// <summary>Reports the health of <c>watch</c> to systemd and in a file. Thread-safe.</summary>
/// <remarks>The file has a line of status and the page's address. Its time is that of the last heartbeat.</remarks>
internal sealed class WatchStatus(WatchFolder folder, SystemdReporter systemd, TimeProvider time) : IServiceReporter
{
    public const string Starting = "starting";

    private static readonly TimeSpan s_beatInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_staleAfter = TimeSpan.FromMinutes(1);
    private readonly Lock _gate = new();
    private string _line = Starting;
    private string? _page;
    private bool _isReady;

    /// <summary>True while the agent stops only to start again. systemd would end a service that reports its stop.</summary>
    public Func<bool> IsRestarting { get; init; } = static () => false;

    public TimeSpan? Watchdog => systemd.Watchdog ?? s_staleAfter;

    /// <summary>The status of a running <c>watch</c>, and its page if that runs. Null if it has stopped or hangs.</summary>
    public static (string Line, string? Page)? Read(WatchFolder folder, TimeProvider time)
    {
        try
        {
            var isFresh = time.GetUtcNow().UtcDateTime - File.GetLastWriteTimeUtc(folder.StatusFile) < s_staleAfter;
            return isFresh && File.ReadAllLines(folder.StatusFile) is [var line, .. var rest] ? (line, rest.FirstOrDefault()) : null;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Sends heartbeats during a step in which no agent runs yet.</summary>
    public async Task DuringAsync(Task step)
    {
        await using var timer = time.CreateTimer(_ => Alive(), null, s_beatInterval, s_beatInterval);
        await step;
    }

    /// <param name="address">Null while no page runs.</param>
    public void ShowPage(string? address) => Write(() => _page = address);

    public void Ready()
    {
        Write(() => _isReady = true);
        systemd.Ready();
    }

    public void Status(string line)
    {
        Write(() => _line = line.ReplaceLineEndings(" "));
        systemd.Status(line);
    }

    public void Alive()
    {
        Write(null);
        systemd.Alive();
    }

    public void Connected(Func<bool> isConnected) => systemd.Connected(isConnected);

    public void Stopping()
    {
        if (IsRestarting())
        {
            return;
        }

        systemd.Stopping();
        lock (_gate)
        {
            if (_isReady)
            {
                _isReady = false;
                DurableFile.TryDelete(folder.StatusFile);
            }
        }
    }

    private void Write(Action? change)
    {
        lock (_gate)
        {
            change?.Invoke();
            try
            {
                if (_isReady)
                {
                    Keep(folder.StatusFile, $"{_line}\n{_page}");
                }
            }
            catch (Exception error) when (error is StateException or IOException or UnauthorizedAccessException)
            {
                // The agent reports a full disk, and goes on watching.
            }
        }
    }

    private void Keep(string path, string text)
    {
        if (!File.Exists(path) || File.ReadAllText(path) != text)
        {
            DurableFile.Write(path, new(Encoding.UTF8.GetBytes(text)));
        }

        File.SetLastWriteTimeUtc(path, time.GetUtcNow().UtcDateTime);
    }
}
