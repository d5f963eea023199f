using System.Collections.Concurrent;
using System.Text.Json;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;

namespace FlameEdge.Live.Running;

/// <summary>Replies to the command <c>journal</c>. It runs beside the monitors' turns, so an alarm waits for one page at most.</summary>
/// <remarks>Replies use the topic <c>history</c>, so they need no further rights at the broker.</remarks>
internal sealed class JournalReplies(AgentJournal journal, MonitorHost host)
{
    /// <summary>Clients ask again when they receive this reason.</summary>
    public const string Busy = "too many others wait for the journal; ask again in a moment";

    private const int MaxRequests = 32;

    private readonly Channel<(LiveTopic, JournalRequest)> _requests = Channel.CreateBounded<(LiveTopic, JournalRequest)>(MaxRequests);
    private readonly ConcurrentDictionary<(LiveTopic, string), bool> _open = new();

    /// <summary>Queues a command, unless one with the same mark is still open. Returns null, or the reason why it is rejected.</summary>
    public string? Take(LiveTopic topic, string[] words)
    {
        if (!host.SendsHistory)
        {
            return DeviceCommands.HistoryIsOff;
        }

        if (JournalRequest.Read(words) is not { } request)
        {
            return $"write journal 7d a1 or journal 7d before 1200 most 100 a1, with at most 400d and {JournalRequest.MaxEntries} entries";
        }

        if (_open.TryAdd((topic, request.Mark), true) && !_requests.Writer.TryWrite((topic, request)))
        {
            _open.TryRemove((topic, request.Mark), out _);
            return Busy;
        }

        return null;
    }

    /// <summary>Sends the replies until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await foreach (var (topic, request) in _requests.Reader.ReadAllAsync(cancellationToken))
        {
            try
            {
                await SendAsync(topic, request, cancellationToken);
            }
            catch (Exception error) when (error is StateException or ChannelException)
            {
                _open.TryRemove((topic, request.Mark), out _);
                await host.RefuseAsync(topic, $"the journal cannot be sent: {error.Message}", request.Text, cancellationToken);
            }
        }
    }

    private async Task SendAsync(LiveTopic topic, JournalRequest request, CancellationToken cancellationToken)
    {
        JournalPage page;
        do
        {
            page = await journal.ReadAsync(topic, request, cancellationToken);
            if (!page.Follows)
            {
                // The client's next command may arrive before the broker has confirmed this page.
                _open.TryRemove((topic, request.Mark), out _);
            }

            var json = JsonSerializer.SerializeToUtf8Bytes(page, JournalJson.Default.JournalPage);
            await host.Board.PostAsync(topic with { Kind = LiveKind.History }, json, cancellationToken);
            request = request with { Before = page.Next, Most = request.Most - page.Journal.Count };
        } while (page.Follows);
    }
}
