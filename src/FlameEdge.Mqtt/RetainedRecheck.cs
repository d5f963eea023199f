using FlameEdge.Diagnostics;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt;

/// <summary>
/// Asks the broker again for expected retained messages that have not arrived. A subscriber can miss a message that is retained at the
/// moment it subscribes. This happens on brokers made with MQTTnet, and clusters give no guarantee.
/// </summary>
/// <param name="ask">Subscribes again, so that the broker sends all retained messages again.</param>
/// <param name="isMissing">Returns true if an expected message is missing.</param>
internal sealed class RetainedRecheck(Func<CancellationToken, Task> ask, Func<bool> isMissing, TimeProvider time, ILogger logger)
    : IAsyncDisposable
{
    // The pause grows, so that an absent peer does not cost one subscription per second.
    private static readonly TimeSpan s_soonest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_seldom = TimeSpan.FromMinutes(1);

    private readonly TaskGroup _tasks = new(FailureLog.Of(logger, "Asking for retained messages"));
    private readonly Wakeup _hurry = new();
    private int _isProven;
    private volatile bool _hasSlowed;

    /// <summary>Starts the checks. Call it once.</summary>
    public void Start() => _tasks.Add(RunAsync);

    /// <summary>Requests a check within a second, because a message is known to be missing.</summary>
    public void Hurry()
    {
        Volatile.Write(ref _isProven, 1);
        _hurry.Send();
    }

    /// <summary>Starts again with the shortest pause, because the broker is about to send the messages.</summary>
    public void Restart()
    {
        if (_hasSlowed)
        {
            _hurry.Send();
        }
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private async Task RunAsync(CancellationToken stopping)
    {
        var pause = s_soonest;
        while (true)
        {
            await Task.Delay(s_soonest, time, stopping);
            var isWoken = await _hurry.WaitAsync(pause - s_soonest, time, stopping);
            var isProven = Interlocked.Exchange(ref _isProven, 0) == 1;
            pause =
                isWoken || isProven ? s_soonest
                : pause < s_seldom ? pause * 2
                : s_seldom;
            _hasSlowed = pause > s_soonest;
            if (isProven || (!isWoken && isMissing()))
            {
                // The group logs a failure, and the loop continues.
                await _tasks.Start(AskAsync);
            }
        }
    }

    private async Task AskAsync(CancellationToken stopping)
    {
        try
        {
            await ask(stopping);
        }
        catch (Exception exception) when (exception is OperationCanceledException or ChannelException)
        {
            // The session has ended, or the broker refuses the subscription, which the link logs.
        }
    }
}
