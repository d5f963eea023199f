namespace FlameEdge.State;

/// <summary>Reports that a long piece of disk work makes progress, so that a watchdog does not end it. Thread-safe.</summary>
/// <param name="beat">Called every five seconds for as long as one read or write follows the other.</param>
internal sealed class DiskPulse(Action beat, TimeProvider time)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(5);

    // After a longer pause other work begins. The usual writes of a program must not hide that its main loop hangs.
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMilliseconds(250);

    private readonly Lock _gate = new();
    private long _since = time.GetTimestamp();
    private long _ended = time.GetTimestamp();

    /// <summary>Begins a read or write. Dispose the result when it has ended.</summary>
    public Step Begin() => new(this, time.GetTimestamp());

    private void End(long began)
    {
        lock (_gate)
        {
            _since = time.GetElapsedTime(_ended, began) > s_longestPause ? began : _since;
            _ended = time.GetTimestamp();
            if (time.GetElapsedTime(_since, _ended) < s_interval)
            {
                return;
            }

            _since = _ended;
        }

        beat();
    }

    /// <summary>One read or write.</summary>
    internal readonly struct Step(DiskPulse pulse, long began) : IDisposable
    {
        public void Dispose() => pulse.End(began);
    }
}
