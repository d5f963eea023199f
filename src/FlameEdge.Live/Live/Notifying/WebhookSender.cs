using FlameEdge.Waiting;
using Polly;
using Polly.Retry;

namespace FlameEdge.Live.Notifying;

/// <summary>Sends the messages of one webhook in order, and retries after transient failures.</summary>
/// <param name="gate">Guards the queue.</param>
/// <param name="store">Stores the queue.</param>
/// <param name="log">Gets a line for each message whose confirmation is stored.</param>
internal sealed class WebhookSender(WebhookQueue queue, Lock gate, NotifyStore store, NotifyLog log, TimeProvider time)
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(5);

    // Chat services limit the rate. The pause also lets the alarm of all devices replace messages that still wait.
    private static readonly TimeSpan s_betweenMessages = TimeSpan.FromSeconds(1);

    // A stop waits this long for an attempt. An interrupted attempt is repeated at the next start, even if the server has the message.
    private static readonly TimeSpan s_stopGrace = TimeSpan.FromSeconds(2);

    private readonly Webhook _webhook = new(queue.Settings, time);

    /// <summary>Sends until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var retry = new ResiliencePipelineBuilder<WebhookOutcome?> { TimeProvider = time }
            .AddRetry(
                new RetryStrategyOptions<WebhookOutcome?>
                {
                    // The queue drops a message after a day, which ends its attempts.
                    ShouldHandle = static attempt => ValueTask.FromResult(attempt.Outcome.Result is { IsPassing: true }),
                    MaxRetryAttempts = int.MaxValue,
                    BackoffType = DelayBackoffType.Exponential,
                    Delay = s_firstPause,
                    MaxDelay = s_longestPause,
                    DelayGenerator = static attempt => ValueTask.FromResult(AskedPause(attempt.Outcome.Result)),
                }
            )
            .Build();
        await Task.Delay(PauseLeftAtStart(), time, cancellationToken);
        while (true)
        {
            var outcome = await retry.ExecuteAsync(AttemptAsync, cancellationToken);
            await (outcome is null ? queue.Added.WaitAsync(cancellationToken) : Task.Delay(s_betweenMessages, time, cancellationToken));
        }
    }

    private static TimeSpan? AskedPause(WebhookOutcome? outcome) =>
        outcome?.RetryAfter is { } pause
            ? TimeSpan.FromTicks(Math.Clamp(pause.Ticks, s_firstPause.Ticks, WebhookQueue.KeptFor.Ticks))
            : null;

    private TimeSpan PauseLeftAtStart()
    {
        lock (gate)
        {
            var passed = (time.GetUtcNow() - queue.Last?.Time)?.Duration();
            return AskedPause(queue.Last) - passed is { } left && left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }

    // Null if no message waits.
    private async ValueTask<WebhookOutcome?> AttemptAsync(CancellationToken cancellationToken)
    {
        Notification? message;
        lock (gate)
        {
            message = queue.Next();
        }

        await store.SaveAsync();
        cancellationToken.ThrowIfCancellationRequested();
        if (message is null)
        {
            return null;
        }

        using var grace = new Deadline(Timeout.InfiniteTimeSpan, time, CancellationToken.None);
        await using var atStop = cancellationToken.Register(() => grace.Restart(s_stopGrace));
        var outcome = await _webhook.SendAsync(message, grace.Token);
        lock (gate)
        {
            queue.Note(message, outcome);
        }

        await store.SaveAsync();
        if (outcome.IsDelivered)
        {
            log.LogDelivered(NotificationText.HeadOf(message), outcome.Text);
        }

        return outcome;
    }
}
