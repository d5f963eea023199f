using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Receives a controller's requests to repeat the agent's retained messages.</summary>
internal sealed partial class RepeatListener(MqttSession session, TimeProvider time)
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(10);

    // Each attempt costs a connection, which counts on a metered line.
    private static readonly TimeSpan s_longestPause = TimeSpan.FromHours(6);

    // So many failures in a row are not caused by a restart of the broker.
    private const int QuietAttempts = 3;
    private volatile Action? _asked;

    /// <summary>Handles a request that the broker has delivered.</summary>
    public void Take() => _asked?.Invoke();

    /// <summary>Calls back for each request, until cancelled.</summary>
    public async Task RunAsync(Action asked, CancellationToken cancellationToken)
    {
        string[] filter = [session.Topics.Repeat(session.Agent)];
        _asked = asked;
        await UntilAllowedAsync(filter, cancellationToken);
        try
        {
            await session.Control.SubscribeOrRetryAsync(filter, cancellationToken);
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }
        finally
        {
            await session.Control.UnsubscribeAsync(filter, CancellationToken.None);
        }
    }

    // The rights of the first two releases lack the topic, and some brokers end a connection that subscribes without the right.
    private async Task UntilAllowedAsync(string[] filter, CancellationToken cancellationToken)
    {
        var isAllowed = false;
        var failures = 0;
        while (true)
        {
            if (session.IsConnected)
            {
                await session.Short.ListenAsync("repeat", filter, static _ => { }, NoteAllowedAsync, cancellationToken);
                if (isAllowed)
                {
                    return;
                }

                if (++failures == QuietAttempts)
                {
                    LogNotAllowed(session.Logger, filter[0]);
                }
            }

            var pause = s_firstPause * Math.Pow(2, Math.Clamp(failures - 1, 0, 16));
            await Task.Delay(pause < s_longestPause ? pause : s_longestPause, time, cancellationToken);
        }

        Task NoteAllowedAsync(CancellationToken token)
        {
            isAllowed = true;
            return Task.CompletedTask;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The agent cannot subscribe to {Topic}, so it repeats lost messages only when its task is repeated. "
            + "Write the access rights again with 'flame-edge topology acl'."
    )]
    private static partial void LogNotAllowed(ILogger logger, string topic);
}
