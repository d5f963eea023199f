using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>Sends the messages of one webhook as its schedule decides, and stores each result.</summary>
/// <param name="gate">Guards the queue and the schedule.</param>
/// <param name="store">Stores the queue.</param>
/// <param name="log">Gets a line for each message whose confirmation is stored.</param>
internal sealed class WebhookSender(
    WebhookQueue queue,
    SendSchedule schedule,
    Lock gate,
    NotifyStore store,
    NotifyLog log,
    TimeProvider time
)
{
    private static readonly TimeSpan s_addressCheck = TimeSpan.FromSeconds(3);

    // A stop waits this long for an attempt. An interrupted attempt is repeated at the next start, even if the server has the message.
    private static readonly TimeSpan s_stopGrace = TimeSpan.FromSeconds(2);

    private readonly Webhook _webhook = new(queue.Settings, time);

    /// <summary>Sends until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await PauseAsync(schedule.PauseAtStart(time.GetUtcNow()), queue.Last?.AddressMark, cancellationToken);
        while (true)
        {
            var address = ReadAddress();
            Notification? message;
            TimeSpan? idle;
            lock (gate)
            {
                message = schedule.Next(address, time.GetUtcNow(), out idle);
            }

            await store.SaveAsync();
            cancellationToken.ThrowIfCancellationRequested();
            var mark = WebhookAddress.MarkOf(address);
            if (message is not null)
            {
                await PauseAsync(await AttemptAsync(message, cancellationToken), mark, cancellationToken);
            }
            else if (idle is { } pause)
            {
                await TaskGroup.RunAsync(cancellationToken, queue.Added.WaitAsync, token => PauseAsync(pause, mark, token));
            }
            else
            {
                await queue.Added.WaitAsync(cancellationToken);
            }
        }
    }

    private Uri? ReadAddress() =>
        WebhookAddress.TryRead(queue.Settings.UrlFile, queue.Settings.Given, out var address, out _) ? address : null;

    // A new address ends the pause.
    private async Task PauseAsync(TimeSpan pause, string? mark, CancellationToken cancellationToken)
    {
        await Deadline.TryAsync(pause, time, UntilChangedAsync, cancellationToken);

        async Task UntilChangedAsync(CancellationToken token)
        {
            while (WebhookAddress.MarkOf(ReadAddress()) == mark)
            {
                await Task.Delay(s_addressCheck, time, token);
            }
        }
    }

    // Returns the pause after the attempt.
    private async Task<TimeSpan> AttemptAsync(Notification message, CancellationToken cancellationToken)
    {
        using var grace = new Deadline(Timeout.InfiniteTimeSpan, time, CancellationToken.None);
        await using var atStop = cancellationToken.Register(() => grace.Restart(s_stopGrace));
        var outcome = await _webhook.SendAsync(message, grace.Token);
        TimeSpan pause;
        lock (gate)
        {
            pause = schedule.Note(message, outcome);
        }

        await store.SaveAsync();
        if (outcome.IsDelivered)
        {
            log.LogDelivered(NotificationText.HeadOf(message), outcome.Text);
        }

        return pause;
    }
}
