using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>The subscriptions of one client, renewed on every new connection. Filters that the broker refuses are retried later.</summary>
internal sealed partial class Subscriptions
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(1);

    // The pause after a refusal for missing rights, which only a person can fix. Pauses after other refusals grow to this length.
    private static readonly TimeSpan s_filterAgain = TimeSpan.FromMinutes(5);

    private readonly string _clientId;
    private readonly CurrentConnection _current;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();
    private readonly FilterHolders _filters = new();
    private readonly Dictionary<string, (RefusedFilter Refusal, long Since)> _refused = new(StringComparer.Ordinal);
    private readonly RetryLater _soon;
    private readonly RetryLater _seldom;

    public Subscriptions(string clientId, CurrentConnection current, TimeProvider time, ILogger logger, TaskGroup tasks)
    {
        _clientId = clientId;
        _current = current;
        _time = time;
        _logger = logger;
        _soon = new RetryLater(
            s_firstPause,
            s_filterAgain,
            (filter, token) => TryAgainAsync(filter, isTemporary: true, token),
            time,
            tasks
        );
        _seldom = new RetryLater(
            s_filterAgain,
            s_filterAgain,
            (filter, token) => TryAgainAsync(filter, isTemporary: false, token),
            time,
            tasks
        );
    }

    /// <summary>Called when the broker begins to refuse a held filter.</summary>
    public Action<RefusedFilter>? Refused { get; set; }

    /// <summary>Adds a holder to each filter.</summary>
    public void Hold(IReadOnlyCollection<string> added)
    {
        lock (_gate)
        {
            _filters.Hold(added);
        }
    }

    /// <summary>Removes a holder from each filter. Returns the filters that have none left.</summary>
    public IReadOnlyList<string> Release(IReadOnlyCollection<string> removed)
    {
        lock (_gate)
        {
            var unused = _filters.Release(removed);
            EndRetries(unused);
            return unused;
        }
    }

    /// <summary>Returns those of the given filters that are still held.</summary>
    public string[] StillHeld(IReadOnlyCollection<string> known)
    {
        lock (_gate)
        {
            return [.. known.Where(_filters.Holds)];
        }
    }

    /// <summary>Subscribes a new connection to all held filters, and returns them.</summary>
    public async Task<string[]> RenewAsync(MqttConnection connection, CancellationToken cancellationToken)
    {
        string[] held;
        lock (_gate)
        {
            held = [.. _filters.Held];
        }

        await SubscribeAsync(connection, held, cancellationToken);
        return held;
    }

    /// <summary>
    /// Subscribes a new connection to the filters that were added meanwhile. It becomes the current connection under the same lock, so no
    /// filter is missed.
    /// </summary>
    /// <param name="renewed">The filters that <see cref="RenewAsync"/> returned.</param>
    public async Task CompleteAsync(MqttConnection connection, string[] renewed, CancellationToken cancellationToken)
    {
        HashSet<string> known = [.. renewed];
        while (true)
        {
            string[] late;
            lock (_gate)
            {
                late = [.. _filters.Held.Where(known.Add)];
                if (late.Length == 0)
                {
                    _current.Set(connection);
                    return;
                }
            }

            await SubscribeAsync(connection, late, cancellationToken);
        }
    }

    /// <summary>Subscribes to held filters. A refused filter blocks neither the connection nor the other filters.</summary>
    public async Task SubscribeAsync(MqttConnection connection, IReadOnlyCollection<string> held, CancellationToken cancellationToken)
    {
        var refusals = await connection.TrySubscribeAsync(held, cancellationToken);
        EndRetries(held.Except(refusals.Select(static refusal => refusal.Filter), StringComparer.Ordinal));
        foreach (var refusal in refusals)
        {
            Retry(refusal);
        }
    }

    /// <summary>Ends the retries of filters that the broker has accepted, or that are no longer held.</summary>
    public void EndRetries(IEnumerable<string> settled)
    {
        lock (_gate)
        {
            foreach (var filter in settled)
            {
                _refused.Remove(filter);
            }
        }
    }

    /// <summary>A held filter that the broker has refused for at least this long; null if there is none.</summary>
    /// <param name="lasting">Shorter refusals do not count.</param>
    /// <param name="matters">Chooses the filters that count.</param>
    public RefusedFilter? FindRefused(TimeSpan lasting, Func<string, bool> matters)
    {
        List<RefusedFilter> found;
        lock (_gate)
        {
            found = [.. _refused.Values.Where(one => _time.GetElapsedTime(one.Since) >= lasting).Select(static one => one.Refusal)];
        }

        return found.Find(refusal => matters(refusal.Filter));
    }

    private void Retry(RefusedFilter refusal)
    {
        bool isNew;
        lock (_gate)
        {
            if (!_filters.Holds(refusal.Filter))
            {
                return;
            }

            isNew = !_refused.TryGetValue(refusal.Filter, out var known);
            _refused[refusal.Filter] = (refusal, isNew ? _time.GetTimestamp() : known.Since);
        }

        (refusal.IsTemporary ? _soon : _seldom).Add(refusal.Filter);
        if (isNew)
        {
            Log(refusal);
            Refused?.Invoke(refusal);
        }
    }

    private void Log(RefusedFilter refusal)
    {
        if (refusal.IsTemporary)
        {
            LogRefusedForNow(_clientId, refusal.Filter, refusal.Code, refusal.ToException().Remedy);
            return;
        }

        LogFilterRefused(_clientId, refusal.Filter, refusal.Code, s_filterAgain.TotalMinutes);
    }

    // Returns true if the filter needs no further retry of this kind.
    private async Task<bool> TryAgainAsync(string filter, bool isTemporary, CancellationToken cancellationToken)
    {
        try
        {
            // While disconnected there is nothing to do, because the next connection subscribes to the filter.
            if (IsWaiting(filter, isTemporary) && _current.Live is { } connection)
            {
                await SubscribeAsync(connection, [filter], cancellationToken);
            }
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            // The connection has ended meanwhile.
        }

        return !IsWaiting(filter, isTemporary);
    }

    private bool IsWaiting(string filter, bool isTemporary)
    {
        lock (_gate)
        {
            return _refused.TryGetValue(filter, out var known) && known.Refusal.IsTemporary == isTemporary;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The broker refuses client {Client} a subscription to {Filter} ({Code}). Trying again after 1 s, then less often. "
            + "If this lasts, {Remedy}."
    )]
    private partial void LogRefusedForNow(string client, string filter, MqttClientSubscribeResultCode code, string remedy);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The broker refuses client {Client} a subscription to {Filter} ({Code}). Check its access rights. "
            + "Everything else goes on; trying again every {Minutes:0} min."
    )]
    private partial void LogFilterRefused(string client, string filter, MqttClientSubscribeResultCode code, double minutes);
}
