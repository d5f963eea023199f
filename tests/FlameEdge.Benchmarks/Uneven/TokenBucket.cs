using System.Diagnostics;

namespace FlameEdge.Benchmarks.Uneven;

/// <summary>So many tokens a second, and so many at once; whoever wants more waits his turn.</summary>
internal sealed class TokenBucket(double perSecond, int burst)
{
    private readonly SemaphoreSlim _turn = new(1, 1);
    private double _level = burst;
    private long _filled = Stopwatch.GetTimestamp();

    /// <summary>Takes tokens, at most the burst, when they are there.</summary>
    public async Task TakeAsync(int count, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            Fill();
            while (_level < count)
            {
                await Task.Delay(TimeSpan.FromSeconds((count - _level) / perSecond), TimeProvider.System, cancellationToken);
                Fill();
            }

            _level -= count;
        }
        finally
        {
            _turn.Release();
        }
    }

    private void Fill()
    {
        _level = Math.Min(burst, _level + (Stopwatch.GetElapsedTime(_filled).TotalSeconds * perSecond));
        _filled = Stopwatch.GetTimestamp();
    }
}
