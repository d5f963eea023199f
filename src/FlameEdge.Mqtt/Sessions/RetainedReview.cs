using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>
/// After each reconnect of a tool, checks that the retained messages it has read are still valid. A broker that loses power posts no
/// last wills, and a missed deletion is not sent again.
/// </summary>
/// <param name="facts">What the readers hold.</param>
/// <param name="readAsync">Asks the broker for retained messages by name, because some brokers send none for wildcards.</param>
/// <param name="askEchoAsync">Asks the broker for the tool's own retained heartbeat.</param>
internal sealed class RetainedReview(
    HeldFacts facts,
    Func<IReadOnlyList<string>, CancellationToken, Task> readAsync,
    Func<CancellationToken, Task> askEchoAsync,
    TimeProvider time
)
{
    /// <summary>A sender is unknown if its heartbeat has not come again after this time. A quick reconnect then changes nothing.</summary>
    public static readonly TimeSpan UnknownAfter = TimeSpan.FromSeconds(2);

    /// <summary>The time for a sender to return. Agents try their broker at least every 12 s.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isReconnected;
    private bool _wasConnected;

    /// <summary>False in a cluster, whose nodes may each have other retained messages. A missing message proves nothing there.</summary>
    public bool MayJudge { get; init; } = true;

    /// <summary>Returns true while the tool has its broker.</summary>
    public required Func<bool> IsConnected { get; init; }

    /// <summary>Called before a new connection subscribes. It ends the review of the former one.</summary>
    public void Connecting() => Change(isReconnected: false);

    /// <summary>Called when a connection becomes usable.</summary>
    public void Connected()
    {
        Change(isReconnected: _wasConnected);
        _wasConnected = true;
    }

    /// <summary>Completes at the next reconnect.</summary>
    public async Task UntilReconnectedAsync(CancellationToken cancellationToken)
    {
        var changed = Volatile.Read(ref _changed).Task;
        do
        {
            await changed.WaitAsync(cancellationToken);
            changed = Volatile.Read(ref _changed).Task;
        } while (!_isReconnected);
    }

    /// <summary>Reviews after each reconnect, until cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var changed = Volatile.Read(ref _changed).Task;
            await (_isReconnected ? TaskGroup.RunAsync(stopping, changed.WaitAsync, ReviewAsync) : changed.WaitAsync(stopping));
            stopping.ThrowIfCancellationRequested();
        }
    }

    private void Change(bool isReconnected)
    {
        _isReconnected = isReconnected;
        Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
    }

    private Task ReviewAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(DoubtAsync(cancellationToken), JudgeAsync(cancellationToken));

    private async Task DoubtAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(UnknownAfter, time, cancellationToken);
        facts.Doubt();
    }

    private async Task JudgeAsync(CancellationToken cancellationToken)
    {
        try
        {
            await ReadAsync(facts.MissingSigns(), cancellationToken);
            await ReadAsync(facts.Missing(), cancellationToken);
            while (MayJudge)
            {
                var settled = facts.Confirmed();
                await Task.Delay(Patience, time, cancellationToken);
                await ReadAsync(facts.Missing(), cancellationToken);
                if (IsConnected())
                {
                    facts.Judge(settled);
                }

                await facts.Returned.WaitAsync(cancellationToken);
            }
        }
        catch (ChannelException)
        {
            // The broker refuses a subscription, which the link logs. What is missing stays unknown.
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
    }

    // The echo waits in the broker's queue behind the other messages, so a slow line only delays the verdict.
    private async Task ReadAsync(List<string> topics, CancellationToken cancellationToken)
    {
        if (topics.Count == 0)
        {
            return;
        }

        await readAsync(topics, cancellationToken);
        var echo = facts.NextEchoAsync();
        do
        {
            await askEchoAsync(cancellationToken);
        } while (!await Deadline.TryAsync(Patience, time, echo.WaitAsync, cancellationToken));
    }
}
