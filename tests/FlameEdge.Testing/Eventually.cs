using System.Runtime.CompilerServices;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>Waits for what must come. The one limit is far above what a busy machine needs, so it only ends a test that hangs.</summary>
public static class Eventually
{
    /// <summary>How long a test waits.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan s_shortestPause = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMilliseconds(50);

    /// <summary>Waits until a condition holds.</summary>
    /// <param name="condition">What must come.</param>
    /// <param name="log">What a failure shows beside the condition.</param>
    /// <param name="what">The condition's text.</param>
    public static Task HoldsAsync(
        Func<bool> condition,
        Func<string>? log = null,
        [CallerArgumentExpression(nameof(condition))] string what = ""
    ) => HoldsAsync(() => Task.FromResult(condition()), log, what);

    /// <inheritdoc cref="HoldsAsync(Func{bool}, Func{string}?, string)"/>
    public static Task HoldsAsync(
        Func<Task<bool>> condition,
        Func<string>? log = null,
        [CallerArgumentExpression(nameof(condition))] string what = ""
    ) => WaitAsync(condition, log, what, Limit);

    /// <summary>Reads a value until it fits, and returns it. A failure shows the last one.</summary>
    public static async Task<T> ValueAsync<T>(
        Func<Task<T>> read,
        Func<T, bool> fits,
        [CallerArgumentExpression(nameof(fits))] string what = ""
    )
    {
        var value = await read();
        if (!fits(value))
        {
            await HoldsAsync(async () => fits(value = await read()), () => $"The last value: {value}", what);
        }

        return value;
    }

    /// <summary>Sends again and again until a task has ended. A receiver that has just started may not listen yet.</summary>
    public static async Task RepeatAsync(Func<Task> send, Task until, [CallerArgumentExpression(nameof(until))] string what = "")
    {
        await WaitAsync(HasEndedAsync, log: null, what, Limit, () => until);
        await until;

        async Task<bool> HasEndedAsync()
        {
            if (!until.IsCompleted)
            {
                await send();
            }

            return until.IsCompleted;
        }
    }

    /// <summary>Checks a condition after each pause, and at once when the task of <paramref name="nextChange"/> completes.</summary>
    internal static async Task WaitAsync(
        Func<Task<bool>> condition,
        Func<string>? log,
        string what,
        TimeSpan limit,
        Func<Task>? nextChange = null
    )
    {
        var began = TimeProvider.System.GetTimestamp();
        for (var change = nextChange?.Invoke(); !await condition(); change = nextChange?.Invoke())
        {
            TestContext.Current.CancellationToken.ThrowIfCancellationRequested();
            var waited = TimeProvider.System.GetElapsedTime(began);
            if (waited > limit)
            {
                Assert.Fail($"This did not come in {limit.TotalSeconds} s: {what}\n{log?.Invoke()}");
            }

            var ticks = Math.Clamp(waited.Ticks / 10, s_shortestPause.Ticks, s_longestPause.Ticks);

            // Asking without a pause would take the processor from those that the test waits for.
            var pause = Task.Delay(TimeSpan.FromTicks(ticks), TimeProvider.System);
            await Task.WhenAny(pause, change ?? pause);
        }
    }
}
