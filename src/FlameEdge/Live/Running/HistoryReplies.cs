using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;

namespace FlameEdge.Live.Running;

/// <summary>Answers those who ask for a device's history, a few messages at each turn: alarms do not wait for them.</summary>
/// <param name="monitor">Who is asked.</param>
/// <param name="history">The windows that are known.</param>
/// <param name="shown">What the devices showed.</param>
/// <param name="host">Where it runs.</param>
internal sealed class HistoryReplies(DatasetMonitor monitor, IWindowHistory history, StateHistory shown, MonitorHost host)
{
    private const int MostAtOnce = 8;
    private readonly Queue<(LiveTopic Topic, byte[] Payload)> waiting = new();

    /// <summary>Sends what is due.</summary>
    public async Task SendAsync(CancellationToken cancellationToken)
    {
        if (waiting.Count == 0 && monitor.Requests.HistoryRequests.TryTake(out var request))
        {
            await ReadAsync(request, cancellationToken);
        }

        for (var sent = 0; sent < MostAtOnce && waiting.TryDequeue(out var message); sent++)
        {
            await host.TryPostAsync(message.Topic, message.Payload, cancellationToken);
        }

        if (waiting.Count > 0 || monitor.Requests.HistoryRequests.HasMore)
        {
            monitor.Hurry();
        }
    }

    private async Task ReadAsync(HistoryRequest request, CancellationToken cancellationToken)
    {
        var (now, topic) = (host.Time.GetUtcNow(), new LiveTopic(host.Agent, monitor.Terms.Dataset, request.Level, LiveKind.History));
        try
        {
            var stored = await history.ReadAsync(request.Level, now - request.Length, now, cancellationToken);
            var rows = monitor.Recent.With(stored, request.Level, now - request.Length, now);
            var states = await shown.ReadAsync(request.Level, now - request.Length, now, cancellationToken);
            var usual = monitor.Overview.UsualOf(request.Level);
            foreach (var part in HistoryParts.Of(request.Mark, monitor.Terms.Values, usual, rows, states, monitor.Requests.AnswerClasses))
            {
                waiting.Enqueue((topic, part));
            }
        }
        catch (StateException exception)
        {
            host.Tell($"the history for {host.Board.TextOf(topic)} cannot be read: {exception.Message}");
        }
    }
}
