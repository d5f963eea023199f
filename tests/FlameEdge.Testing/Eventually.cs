using System.Runtime.CompilerServices;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>Waits for what must come. The one limit is far above what a busy machine needs, so it only ends a test that hangs.</summary>
public static class Eventually
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_shortestPause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMilliseconds(50);

    /// <summary>Waits until a condition holds.</summary>
    /// <param name="condition">What must come.</param>
    /// <param name="log">What a failure shows beside the condition.</param>
    /// <param name="what">The condition's text.</param>
    public static Task HoldsAsync(
        Func<bool> condition, Func<string>? log = null, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        HoldsAsync(() => Task.FromResult(condition()), log, what);

    /// <inheritdoc cref="HoldsAsync(Func{bool}, Func{string}?, string)"/>
    public static async Task HoldsAsync(
        Func<Task<bool>> condition, Func<string>? log = null, [CallerArgumentExpression(nameof(condition))] string what = "")
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            var waited = TimeProvider.System.GetElapsedTime(began);
            if (waited > s_limit)
            {
                Assert.Fail($"This did not come in {s_limit.TotalSeconds} s: {what}\n{log?.Invoke()}");
            }

            // Asking often would take the processor from those that the test waits for.
            var pause = TimeSpan.FromTicks(Math.Clamp(waited.Ticks / 10, s_shortestPause.Ticks, s_longestPause.Ticks));
            await Task.Delay(pause, TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Reads a value until it fits, and returns it. A failure shows the last one.</summary>
    public static async Task<T> ValueAsync<T>(
        Func<Task<T>> read, Func<T, bool> fits, [CallerArgumentExpression(nameof(fits))] string what = "")
    {
        var value = await read();
        if (!fits(value))
        {
            await HoldsAsync(async () => fits(value = await read()), () => $"The last value: {value}", what);
        }

        return value;
    }
}
