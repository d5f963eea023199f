using System.Net;
using System.Net.Sockets;
using FlameEdge.Agent;
using FlameEdge.Cli.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Watching;

/// <summary>Runs the web page beside the agent. If the page fails, the agent keeps running.</summary>
internal static class WatchPage
{
    public const int UsualPort = 8080;

    /// <summary>Serves the page and prints its address, until cancelled.</summary>
    public static async Task RunAsync(PageSettings page, MqttOptions mqtt, WatchScreen screen, CancellationToken cancellationToken)
    {
        try
        {
            var settings = page with { Port = page.Port ?? (IsFree(UsualPort) ? UsualPort : 0) };
            if (
                await ViewProgram.RunAsync(settings.For(mqtt), screen.Streams, Shown, cancellationToken) != ExitCode.Ok
                && !cancellationToken.IsCancellationRequested
            )
            {
                screen.Warn("the page has ended, and the agent goes on. 'flame-edge view' starts another page");
            }
        }
        catch (TopologyException error)
        {
            screen.Warn($"the agent runs without a page: {error.Message}");
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
    }

    private static string? Shown(string line) => line.StartsWith("http", StringComparison.Ordinal) ? $"Page: {line}" : null;

    private static bool IsFree(int port)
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
}
