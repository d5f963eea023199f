using FlameEdge.Channels.Presence;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>A look at the retained notes of a worker's former runs.</summary>
/// <remarks>Our own life sign, posted and subscribed to after the question, comes back twice: as a live message and as a retained one. Brokers keep an order within each of the two, and none between them.</remarks>
internal sealed class SeenPresence(IReadOnlyCollection<string> topics)
{
    private readonly TaskCompletionSource _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _retained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _incarnation;

    /// <summary>Completes when our own sign has come back as a live message: the broker answers.</summary>
    public Task Answered => _answered.Task;

    /// <summary>Completes when it has come back as a retained one too: the notes were sent before it.</summary>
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

    /// <summary>Our own life sign has come.</summary>
    public void Echo(bool isRetained) => (isRetained ? _retained : _answered).TrySetResult();
}
