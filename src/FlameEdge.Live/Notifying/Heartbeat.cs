namespace FlameEdge.Live.Notifying;

/// <summary>Calls an outside service for as long as the agent watches. That service tells people when the calls stop.</summary>
/// <param name="isListening">True while the agent has its broker.</param>
/// <param name="turns">The number of turns that the monitors have taken; null without monitors.</param>
internal sealed class Heartbeat(HeartbeatSettings settings, Func<bool> isListening, Func<long?> turns, NotifyLog log, TimeProvider time)
{
    private static readonly TimeSpan s_untilWatching = TimeSpan.FromSeconds(5);

    // With a long interval, one failed call must not look like a dead gateway.
    private static readonly TimeSpan s_afterFailure = TimeSpan.FromSeconds(30);
    private long? _lastTurns = 0;

    /// <summary>The last result. It has no time, because each change publishes the agent's birth message again.</summary>
    public WebhookStatus Status { get; private set; } = new(true, "heartbeat: none has been sent yet", null, 0);

    /// <summary>Calls until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var pause = s_untilWatching;
        while (true)
        {
            await Task.Delay(pause, time, cancellationToken);
            pause = await BeatAsync(cancellationToken);
        }
    }

    /// <summary>Calls once if the agent watches. Returns the pause before the next call.</summary>
    public async Task<TimeSpan> BeatAsync(CancellationToken cancellationToken)
    {
        var before = _lastTurns;
        _lastTurns = turns();
        var obstacle =
            !isListening() ? "the agent has no broker"
            : _lastTurns is not null && _lastTurns == before ? "the monitors do not run"
            : null;
        if (obstacle is not null)
        {
            Report(isWell: false, $"it is held back while {obstacle}");
            return s_untilWatching;
        }

        var outcome = await new HttpAttempt(settings.UrlFile, settings.Given, time).RunAsync(
            static address => new(HttpMethod.Get, address),
            cancellationToken
        );
        Report(outcome.IsDelivered, outcome.Text);
        return outcome.IsDelivered || settings.Every < s_afterFailure ? settings.Every : s_afterFailure;
    }

    private void Report(bool isWell, string text)
    {
        var status = new WebhookStatus(isWell, $"heartbeat: {text}", null, 0);
        if (!isWell && status != Status)
        {
            log.LogNoHeartbeat(text);
        }

        Status = status;
    }
}
