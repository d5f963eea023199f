using FlameEdge.Channels.Presence;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>One query for the retained presence notes of a worker's former runs.</summary>
/// <remarks>
/// The agent's own heartbeat marks the end. It is subscribed to and published after the query, and comes back twice: live and retained.
/// Brokers keep the order within each kind, but not between the two.
/// </remarks>
internal sealed class SeenPresence(IReadOnlyCollection<string> topics)
{
    private readonly TaskCompletionSource _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _retained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _incarnation;

    /// <summary>Completes when the own heartbeat has come back as a live message, which shows that the broker answers.</summary>
    public Task Answered => _answered.Task;

    /// <summary>Completes when the own heartbeat has come back as a retained message. The notes were sent before it.</summary>
    public Task Read => _retained.Task;

    /// <summary>The newest run seen so far; 0 for none.</summary>
    public long Incarnation => Interlocked.Read(ref _incarnation);

    public void Take(string where, byte[] note)
    {
        if (topics.Contains(where) && PresenceJson.ReadHere(note) is { } found)
        {
            Interlocked.Exchange(ref _incarnation, Math.Max(Incarnation, found.Incarnation));
        }
    }

    /// <summary>Records an echo of the own heartbeat.</summary>
    public void Echo(bool isRetained) => (isRetained ? _retained : _answered).TrySetResult();
}
