using System.Net;
using System.Net.Sockets;
using FlameEdge.Cli.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Watching;

/// <summary>Runs the web page beside the agent. If the page fails, the agent keeps running.</summary>
internal static class WatchPage
{
    public const int UsualPort = 8080;

    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(2);

    /// <summary>Serves the page and prints its address, until cancelled. A page that has ended starts again at the same address.</summary>
    /// <param name="status">Receives the address; null for none.</param>
    public static async Task RunAsync(
        PageSettings page,
        MqttOptions mqtt,
        WatchScreen screen,
        WatchStatus? status,
        CancellationToken cancellationToken
    )
    {
        page = page with { Port = page.Port ?? (IsFree(UsualPort) ? UsualPort : 0) };
        for (var pause = s_firstPause; ; pause = 2 * pause < s_longestPause ? 2 * pause : s_longestPause)
        {
            var began = TimeProvider.System.GetTimestamp();
            var mayWork = await TryAsync(page.For(mqtt), screen, Shown, cancellationToken);
            status?.ShowPage(null);
            pause = TimeProvider.System.GetElapsedTime(began) > s_longestPause ? s_firstPause : pause;
            await Task.Delay(mayWork ? pause : Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
            screen.Warn("the dashboard has ended, and starts again");
        }

        string? Shown(string line)
        {
            if (!IsAddress(line))
            {
                return null;
            }

            page = page with { Port = new Uri(line).Port, HasNewKey = false };
            status?.ShowPage(line);
            return $"Page: {line}";
        }
    }

    /// <summary>True for the line of the page's output that has its address.</summary>
    public static bool IsAddress(string line) => line.StartsWith("http", StringComparison.Ordinal);

    public static bool IsFree(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    // Returns false if this program can never have a page.
    private static async Task<bool> TryAsync(
        IEnumerable<(string, string?)> settings,
        WatchScreen screen,
        Func<string, string?> shown,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await ViewProgram.RunAsync(settings, screen.Streams, shown, cancellationToken);
            return true;
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            screen.Warn($"the agent runs without a dashboard: {error.Message}");
            return error is not TopologyException;
        }
    }
}
