using FlameEdge.Agent.Serving;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Notifying;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Watching;

/// <summary>
/// Runs the other parts of <c>watch</c> beside the agent: the controller, the lines about the agent's devices, and the name's guard.
/// </summary>
/// <param name="folder">The folder with the controller's state.</param>
/// <param name="mqtt">The broker and the login.</param>
/// <param name="webhook">The controller's webhook; null for none.</param>
internal sealed class Gateway(WatchFolder folder, MqttOptions mqtt, WebhookSettings? webhook, WatchScreen screen, TimeProvider time)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(10);

    /// <summary>Connects as an operator of the controller with the default name.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public static async Task<OperatorSession> VisitAsync(MqttOptions mqtt, TimeProvider time, CancellationToken cancellationToken) =>
        new(
            await OperatorSession.VisitAsync(mqtt.Copy(), name: null, s_timeout, time, loggers: null, cancellationToken),
            new("controller"),
            s_timeout
        );

    /// <summary>Runs until cancelled, or until the gateway must give up its name.</summary>
    /// <param name="state">The agent's state folder.</param>
    public async Task RunAsync(AgentId agent, string state, NameGuard guard, CancellationToken cancellationToken)
    {
        // The agent logs why the broker is unreachable.
        var connecting = Retry.While<ChannelException>(static _ => true, s_pause, time);
        await using var session = await connecting.ExecuteAsync(async token => await VisitAsync(mqtt, time, token), cancellationToken);
        var jobs = JobFolders.In(state, NullLogger.Instance);
        await TaskGroup.RunAsync(
            cancellationToken,
            token => new ControllerKeeper(folder, mqtt, screen, time) { Webhook = webhook }.RunAsync(session, jobs, token),
            token => ReportAsync(session, agent, token),
            token => guard.RunAsync(session.Session, token)
        );
    }

    private async Task ReportAsync(OperatorSession session, AgentId agent, CancellationToken cancellationToken)
    {
        var feed = new LiveFeed(session.Session.Live, session.Bulletin, session.Self, other => other == agent, time)
        {
            Finder = new(session.Session, session.Controller) { Only = agent },
        };
        var news = new DeviceNews();
        try
        {
            await foreach (var devices in feed.WatchAsync(cancellationToken))
            {
                devices.SelectMany(news.Of).ToList().ForEach(screen.News);
            }
        }
        catch (ChannelException error)
        {
            screen.Warn($"alarms are not shown here, and the agent goes on: {error.Message}");
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }
    }
}
