using System.Threading.Channels;

namespace FlameEdge.Waiting;

/// <summary>Wakes one loop when it has work. Signals that arrive before the loop waits are kept, and count as one. Thread-safe.</summary>
internal sealed class Wakeup
{
    private readonly Channel<bool> _calls = Channel.CreateBounded<bool>(1);

    /// <summary>Ends the current wait, or the next one.</summary>
    public void Send() => _calls.Writer.TryWrite(true);

    /// <summary>Waits for a signal.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _calls.Reader.ReadAsync(cancellationToken).AsTask();

    /// <summary>Waits for a signal. Returns false if the timeout expires first.</summary>
    public Task<bool> WaitAsync(TimeSpan limit, TimeProvider time, CancellationToken cancellationToken) =>
        Deadline.TryAsync(limit, time, WaitAsync, cancellationToken);
}
