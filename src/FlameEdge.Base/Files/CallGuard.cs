namespace FlameEdge.Files;

/// <summary>
/// Lets one thread dispose an object with native memory while other threads use it. Running calls finish, and the last of them frees the
/// memory. Thread-safe, and never blocks.
/// </summary>
/// <param name="owner">The object, which an <see cref="ObjectDisposedException"/> names.</param>
/// <param name="free">Frees the memory. It runs once, when no call is running.</param>
internal sealed class CallGuard(object owner, Action free)
{
    private const int Closed = 1;
    private const int OneCall = 2;

    // The lowest bit is Closed. The others count the running calls.
    private int _state;

    /// <summary>Begins a call. Dispose the result exactly once to end it.</summary>
    /// <remarks>A running call must not enter again: after <see cref="Close"/>, it would fail halfway.</remarks>
    /// <exception cref="ObjectDisposedException">The owner is disposed.</exception>
    public Call Enter()
    {
        ObjectDisposedException.ThrowIf(!TryEnter(), owner);
        return new(this);
    }

    /// <summary>Begins a call that <see cref="Leave"/> ends. Returns false if the owner is disposed.</summary>
    public bool TryEnter()
    {
        var state = Volatile.Read(ref _state);
        while ((state & Closed) == 0)
        {
            var seen = Interlocked.CompareExchange(ref _state, state + OneCall, state);
            if (seen == state)
            {
                return true;
            }

            state = seen;
        }

        return false;
    }

    /// <summary>Ends a call.</summary>
    public void Leave()
    {
        if (Interlocked.Add(ref _state, -OneCall) == Closed)
        {
            free();
        }
    }

    /// <summary>Refuses later calls, and frees the memory if no call is running. A second call does nothing.</summary>
    public void Close()
    {
        if (Interlocked.Or(ref _state, Closed) == 0)
        {
            free();
        }
    }

    /// <summary>Checks a call that needs no native memory.</summary>
    /// <exception cref="ObjectDisposedException">The owner is disposed.</exception>
    public void ThrowIfClosed() => ObjectDisposedException.ThrowIf((Volatile.Read(ref _state) & Closed) != 0, owner);

    /// <summary>A running call.</summary>
    internal readonly struct Call(CallGuard guard) : IDisposable
    {
        /// <summary>Ends the call.</summary>
        public void Dispose() => guard.Leave();
    }
}
