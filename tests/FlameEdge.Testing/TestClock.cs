using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Testing;

/// <summary>A fake clock that knows its timers. With a real broker or disk, a test advances it after an event that it has seen.</summary>
public class TestClock : FakeTimeProvider
{
    private readonly ConcurrentDictionary<WatchedTimer, Setting> _timers = new();

    /// <param name="start">What it shows first; by default noon of 1 January 2026.</param>
    public TestClock(DateTimeOffset? start = null)
        : base(start ?? new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero))
    {
        if (ProcessRest.IsTestAlone)
        {
            CountedWork.Begin();
        }
    }

    /// <summary>The time since its start.</summary>
    public TimeSpan Elapsed => GetUtcNow() - Start;

    /// <summary>The time until the next timer fires; null if none is set.</summary>
    protected TimeSpan? UntilNextTimer => UntilFirst(static _ => true);

    /// <summary>True if a timer that began with this length waits for a later time.</summary>
    /// <remarks>A due timer may not have fired yet: the fake clock leaves that to any thread that is just setting a timer.</remarks>
    public bool HasTimerOf(TimeSpan length) =>
        _timers.Values.Any(timer => timer.IsArmed && timer.Length == length && timer.Due > GetUtcNow());

    /// <summary>
    /// Waits for a condition, and meanwhile ends each pause of at most <paramref name="longest"/>. Without such a pause the clock
    /// stands still, so a longer timeout does not expire because the machine is slow.
    /// </summary>
    /// <remarks>It advances only while threads and brokers rest, so the test must be in <see cref="VirtualClock.Alone"/>.</remarks>
    public async Task SkipPausesAsync(TimeSpan longest, Func<bool> until, [CallerArgumentExpression(nameof(until))] string what = "")
    {
        // The caller may be running inside a callback of the code that it waits for.
        await Task.Yield();
        await Eventually.HoldsAsync(Step, () => $"The clock has advanced by {Elapsed}.", what);

        bool Step()
        {
            ProcessRest.Wait(this);
            if (until())
            {
                return true;
            }

            Advance(UntilFirst(timer => !timer.Repeats && timer.Length <= longest) ?? TimeSpan.Zero);
            return false;
        }
    }

    /// <summary>The same until a task has ended.</summary>
    public async Task<T> SkipPausesAsync<T>(TimeSpan longest, Task<T> work)
    {
        await SkipPausesAsync(longest, () => work.IsCompleted);
        return await work;
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new WatchedTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    private ITimer CreateIdleTimer(Action fire) => base.CreateTimer(_ => fire(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    private TimeSpan? UntilFirst(Func<Setting, bool> fits)
    {
        var left = _timers.Values.Where(fits).Min(timer => (DateTimeOffset?)timer.Due) - GetUtcNow();
        return left < TimeSpan.Zero ? TimeSpan.Zero : left;
    }

    private sealed record Setting(DateTimeOffset Due, TimeSpan Length, TimeSpan Period)
    {
        public bool Repeats => Period > TimeSpan.Zero;

        /// <summary>False until the fake clock itself knows the timer.</summary>
        public bool IsArmed { get; init; }
    }

    private sealed class WatchedTimer : ITimer
    {
        private readonly TestClock _clock;
        private readonly ITimer _inner;

        public WatchedTimer(TestClock clock, Action callback)
        {
            _clock = clock;
            _inner = clock.CreateIdleTimer(() => Fire(callback));
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            if (dueTime == Timeout.InfiniteTimeSpan)
            {
                _clock._timers.TryRemove(this, out _);
                return _inner.Change(dueTime, period);
            }

            var setting = new Setting(_clock.GetUtcNow() + dueTime, dueTime, period);
            _clock._timers[this] = setting;
            var isChanged = _inner.Change(dueTime, period);

            // A test may have advanced the clock meanwhile. The timer is then due later, and a skip to the earlier time would not fire it.
            _clock._timers.TryUpdate(this, setting with { Due = _clock.GetUtcNow() + dueTime, IsArmed = true }, setting);
            return isChanged;
        }

        public void Dispose()
        {
            _inner.Dispose();
            _clock._timers.TryRemove(this, out _);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Fire(Action callback)
        {
            if (_clock._timers.TryRemove(this, out var setting) && setting.Repeats)
            {
                _clock._timers[this] = setting with { Due = setting.Due + setting.Period, IsArmed = true };
            }

            callback();
        }
    }
}
