using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Presence;

/// <summary>Sends a worker's presence to the agents of its peers, a copy to each. Thread-safe.</summary>
internal sealed class PresenceSender(MqttSession session, ChannelEndpoint endpoint) : IAsyncDisposable
{
    private readonly TaskGroup _tasks = new(FailureLog.Of(session.Logger, $"Sending the presence of {endpoint.Self}"));
    private readonly Wakeup _wakeup = new();
    private readonly Lock _gate = new();

    // Equal letters are merged, so the placement bounds their number.
    private readonly HashSet<Letter> _waiting = [];
    private (HereNote? Note, long Number) _current;

    private List<AgentId> Agents => [.. endpoint.Placement.Values.Distinct()];

    /// <summary>Starts the loop that sends questions, answers and wills. Call it once.</summary>
    public void Start() => _tasks.Add(SendWaitingAsync);

    /// <summary>Sends a new note to all peers. The first one after joining asks for theirs.</summary>
    public Task AnnounceAsync(HereNote note, CancellationToken cancellationToken)
    {
        var asks = Replace(note).Former is null;
        return SendAsync(Agents.Select(agent => new Letter(agent, asks)), cancellationToken);
    }

    /// <summary>Tells all peers that the worker has left. The session goes on with it after the caller has stopped waiting.</summary>
    public Task LeaveAsync(CancellationToken cancellationToken)
    {
        var number = Replace(null).Number;
        var agents = Agents;
        return session.Finish(token => SendLeaveAsync(agents, number, token)).WaitAsync(cancellationToken);
    }

    /// <summary>Queues the note for these agents, with a request for the notes of their workers.</summary>
    public void Ask(IEnumerable<AgentId> agents) => Queue(agents.Select(static agent => new Letter(agent, Asks: true)));

    /// <summary>Queues the note for an agent that has asked.</summary>
    public void Answer(AgentId agent) => Queue([new(agent, Asks: false)]);

    /// <summary>Queues another agent's last will for an agent behind a bridge.</summary>
    public void Forward(ForwardedWill will, AgentId to) => Queue([new(to, Asks: false, will)]);

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private (HereNote? Former, long Number) Replace(HereNote? note)
    {
        lock (_gate)
        {
            var former = _current.Note;
            _current = (note, session.NextNoteNumber());
            return (former, _current.Number);
        }
    }

    private void Queue(IEnumerable<Letter> letters)
    {
        lock (_gate)
        {
            _waiting.UnionWith(letters);
        }

        _wakeup.Send();
    }

    private async Task SendWaitingAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _wakeup.WaitAsync(stopping);
            await session.Control.UntilConnectedAsync(stopping);
            Letter[] letters;
            lock (_gate)
            {
                letters = [.. _waiting];
                _waiting.Clear();
            }

            // The group logs a failure, and the loop continues.
            await _tasks.Start(token => SendAsync(letters, token));
        }
    }

    // A letter that is lost with the connection needs no repeat, because each new connection asks all peers.
    private async Task SendAsync(IEnumerable<Letter> letters, CancellationToken cancellationToken)
    {
        foreach (var some in letters.Chunk(BrokerSender.SentAtOnce))
        {
            await Task.WhenAll(some.Select(letter => SendAsync(letter, cancellationToken)));
        }
    }

    private Task SendAsync(Letter letter, CancellationToken cancellationToken)
    {
        HereMessage message;
        lock (_gate)
        {
            message = new(endpoint.Self.Value, session.Sign, _current.Number)
            {
                Note = _current.Note,
                Asks = letter.Asks ? true : null,
                Will = letter.Will,
            };
        }

        return message.Note is null || TakeOwn(letter.To, message)
            ? Task.CompletedTask
            : session.Control.PublishOnceAsync(session.Topics.Here(endpoint, letter.To), new(Json(message)), cancellationToken);
    }

    private async Task SendLeaveAsync(List<AgentId> agents, long number, CancellationToken stopping)
    {
        var message = new HereMessage(endpoint.Self.Value, session.Sign, number);
        var json = Json(message);
        try
        {
            foreach (var some in agents.FindAll(agent => !TakeOwn(agent, message)).Chunk(BrokerSender.SentAtOnce))
            {
                var topics = some.Select(agent => session.Topics.Here(endpoint, agent));
                await Task.WhenAll(topics.Select(topic => session.Control.PublishAsync(topic, json, retain: false, stopping)));
            }
        }
        catch (ChannelException)
        {
            // The broker refuses the message, which the link logs.
        }
    }

    // An agent's topic for itself would cross its bridge in both directions.
    private bool TakeOwn(AgentId to, HereMessage message)
    {
        if (to == session.Agent)
        {
            session.TakePresence(new(endpoint.Job, endpoint.Channel, endpoint.Group, endpoint.Agent, to.Value), message);
        }

        return to == session.Agent;
    }

    private static byte[] Json(HereMessage message) => JsonSerializer.SerializeToUtf8Bytes(message, PresenceJson.Default.HereMessage);

    private readonly record struct Letter(AgentId To, bool Asks, ForwardedWill? Will = null);
}
