using System.Buffers;
using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt;

/// <summary>Asks missing peers to repeat their presence, and repeats this worker's presence when a peer asks.</summary>
/// <remarks>
/// A bridge or a broker can lack a retained message. A question goes to one worker, so peers that see each other send nothing. A repeat
/// after each arrival would double the presence messages of every job.
/// </remarks>
internal sealed class PresenceQuestions(MqttSession session, ChannelEndpoint endpoint, PresenceTable presence) : IAsyncDisposable
{
    // Half of a connection's window, so that the agent's other messages do not wait behind the questions.
    private const int SentAtOnce = 16;

    // Most peers that are missing for a shorter time are still starting.
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    // An answer reaches all peers, so the questions of this time share one.
    private static readonly TimeSpan s_answerPause = TimeSpan.FromSeconds(2);
    private static readonly byte[] s_question = "here?"u8.ToArray();

    private readonly TaskGroup _tasks = new(FailureLog.Of(session.Logger, $"Repeating the presence of {endpoint.Self}"));
    private readonly Wakeup _asked = new();
    private readonly ConcurrentDictionary<WorkerId, Absence> _absences = new();

    // Many peers take longer to start: a second more for each, up to 30 s in all.
    private TimeSpan FirstPause => s_patience + TimeSpan.FromSeconds(Math.Clamp(endpoint.Placement.Count - 1, 0, 25));

    /// <summary>True if a message on a data topic is a question, and not a packet.</summary>
    public static bool IsQuestion(ReadOnlySequence<byte> message) =>
        message.Length == s_question.Length && new SequenceReader<byte>(message).IsNext(s_question);

    /// <summary>Starts the loop that answers. Call it once.</summary>
    public void Start() => _tasks.Add(AnswerAllAsync);

    /// <summary>Queues a repeat of the agent's heartbeat and the worker's note.</summary>
    public void Answer() => _asked.Send();

    /// <summary>Ends the long pauses for a missing peer, because a message shows that it runs.</summary>
    public void Heard(WorkerId peer)
    {
        if (_absences.TryGetValue(peer, out var known))
        {
            _absences.TryUpdate(peer, known with { Pause = s_patience }, known);
        }
    }

    /// <summary>Forgets the absence of a peer that has arrived.</summary>
    public void Found(WorkerId peer) => _absences.TryRemove(peer, out _);

    /// <summary>Forgets all absences, because questions and answers may have been lost with a connection.</summary>
    public void Reset() => _absences.Clear();

    /// <summary>Asks those of the missing peers whose pause is over. It doubles without a limit, so a quiet fleet stays quiet.</summary>
    public async Task AskAsync(IEnumerable<KeyValuePair<WorkerId, AgentId>> missing, CancellationToken cancellationToken)
    {
        foreach (var moved in _absences.Keys.Where(peer => !endpoint.Placement.ContainsKey(peer)))
        {
            Found(moved);
        }

        foreach (var peers in missing.Where(peer => TakeTurn(peer.Key, peer.Value)).Chunk(SentAtOnce))
        {
            var topics = peers.Select(peer => session.Topics.Data(endpoint, peer.Key));
            await Task.WhenAll(topics.Select(topic => session.Control.PublishOnceAsync(topic, new(s_question), cancellationToken)));
        }
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    // A new note or heartbeat starts the pauses again, because the other of the two may be lost.
    private bool TakeTurn(WorkerId peer, AgentId agent)
    {
        var last = presence.LastOf(peer, agent);
        if (!_absences.TryGetValue(peer, out var known) || known.Last != last)
        {
            _absences[peer] = new(last, session.Time.GetTimestamp(), FirstPause);
            return false;
        }

        if (session.Time.GetElapsedTime(known.Since) < known.Pause)
        {
            return false;
        }

        _absences[peer] = new(last, session.Time.GetTimestamp(), known.Pause * 2);
        return true;
    }

    private async Task AnswerAllAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _asked.WaitAsync(stopping);

            // The group logs a failure, and the loop continues.
            await _tasks.Start(RepeatAsync);
            await Task.Delay(s_answerPause, session.Time, stopping);
        }
    }

    private async Task RepeatAsync(CancellationToken stopping)
    {
        try
        {
            await session.PostAgainAsync(session.Topics.Alive(session.Agent), stopping);
            await session.PostAgainAsync(session.Topics.Here(endpoint, endpoint.Agent, endpoint.Self), stopping);
        }
        catch (Exception exception) when (exception is OperationCanceledException or ChannelException)
        {
            // The session has ended, or the broker refuses the message, which the link logs.
        }
    }

    private sealed record Absence((HereNote? Note, AliveNote? Sign) Last, long Since, TimeSpan Pause);
}
