using FlameEdge.Diagnostics;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt;

/// <summary>Asks the broker again for what should stand retained and was not told: a message that is retained in the same instant as somebody subscribes
/// may reach him neither way (seen on the embedded broker; clusters give no promise at all).</summary>
/// <param name="ask">Subscribes once more, so that everything retained is told again.</param>
/// <param name="isMissing">Whether anything is missing.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Where unexpected errors are logged.</param>
internal sealed class RetainedRecheck(Func<CancellationToken, Task> ask, Func<bool> isMissing, TimeProvider time, ILogger logger)
    : IAsyncDisposable
{
    // Who is not there at all must not cost a subscription a second.
    private static readonly TimeSpan Soonest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Seldom = TimeSpan.FromMinutes(1);

    private readonly TaskGroup tasks = new(FailureLog.Of(logger, "Asking for retained messages"));
    private readonly Wakeup hurry = new();

    /// <summary>Begins; once.</summary>
    public void Start() => tasks.Add(RunAsync);

    /// <summary>There is proof that something is missing: look within a second.</summary>
    public void Hurry() => hurry.Send();

    public ValueTask DisposeAsync() => tasks.DisposeAsync();

    private async Task RunAsync(CancellationToken stopping)
    {
        var pause = Soonest;
        while (true)
        {
            await Task.Delay(Soonest, time, stopping);
            var isProven = await hurry.WaitAsync(pause - Soonest, time, stopping);
            pause = isProven ? Soonest : pause < Seldom ? pause * 2 : Seldom;
            if (isProven || isMissing())
            {
                // The group logs a failure, and the loop continues.
                await tasks.Start(AskAsync);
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
