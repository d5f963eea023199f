using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>The subscriptions of one client, renewed on every new connection. What the broker refuses then is tried again later.</summary>
internal sealed partial class Subscriptions
{
    // A filter that is refused needs a person who changes rights.
    private static readonly TimeSpan FilterAgain = TimeSpan.FromMinutes(5);

    private readonly string clientId;
    private readonly CurrentConnection current;
    private readonly ILogger logger;
    private readonly Lock gate = new();
    private readonly FilterBook filters = new();
    private readonly RetryLater refused;

    /// <param name="clientId">The MQTT client id.</param>
    /// <param name="current">The connection in use.</param>
    /// <param name="time">The clock of retries.</param>
    /// <param name="logger">Where refusals are logged.</param>
    /// <param name="tasks">Owns the retries.</param>
    public Subscriptions(string clientId, CurrentConnection current, TimeProvider time, ILogger logger, TaskGroup tasks)
    {
        this.clientId = clientId;
        this.current = current;
        this.logger = logger;
        refused = new RetryLater(FilterAgain, FilterAgain, SubscribeRefusedAsync, time, tasks);
    }

    /// <summary>One more holds each of these.</summary>
    public void Hold(IReadOnlyCollection<string> added)
    {
        lock (gate)
        {
            filters.Hold(added);
        }
    }

    /// <summary>One fewer holds each of these; returns those that nobody holds any more.</summary>
    public IReadOnlyList<string> Release(IReadOnlyCollection<string> removed)
    {
        lock (gate)
        {
            return filters.Release(removed);
        }
    }

    /// <summary>Those of some filters that are still held.</summary>
    public string[] StillHeld(IReadOnlyCollection<string> known)
    {
        lock (gate)
        {
            return [.. known.Where(filters.Holds)];
        }
    }

    /// <summary>Subscribes a new connection to all that is held; returns what that was.</summary>
    public async Task<string[]> RenewAsync(MqttConnection connection, CancellationToken cancellationToken)
    {
        string[] held;
        lock (gate)
        {
            held = [.. filters.Held];
        }

        await SubscribeAsync(connection, held, cancellationToken);
        return held;
    }

    /// <summary>Subscribes a new connection to what was added meanwhile, and makes it the current one in the same breath as it has seen the last filter added.</summary>
    /// <param name="connection">The new connection.</param>
    /// <param name="renewed">What <see cref="RenewAsync"/> returned.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task CompleteAsync(MqttConnection connection, string[] renewed, CancellationToken cancellationToken)
    {
        HashSet<string> known = [.. renewed];
        while (true)
        {
            string[] late;
            lock (gate)
            {
                late = [.. filters.Held.Where(known.Add)];
                if (late.Length == 0)
                {
                    current.Set(connection);
                    return;
                }
            }

            await SubscribeAsync(connection, late, cancellationToken);
        }
    }

    /// <summary>A filter that is refused keeps neither the connection nor the other filters away.</summary>
    private async Task SubscribeAsync(MqttConnection connection, string[] held, CancellationToken cancellationToken)
    {
        foreach (var (filter, code) in await connection.TrySubscribeAsync(held, cancellationToken))
        {
            if (refused.Add(filter))
            {
                LogFilterRefused(clientId, filter, code, FilterAgain.TotalMinutes);
            }
        }
    }

    private async Task<bool> SubscribeRefusedAsync(string filter, CancellationToken cancellationToken)
    {
        if (StillHeld([filter]) is [])
        {
            return true;
        }

        try
        {
            // While disconnected there is nothing to do: the next connection tries it too.
            return current.Live is { } connection && await connection.TrySubscribeAsync([filter], cancellationToken) is [];
        }
        catch (Exception exception) when (ConnectionTrouble.Is(exception))
        {
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The broker refuses client {Client} a subscription to {Filter} ({Code}). Check its access rights. Everything else goes on; trying again every {Minutes:0} min.")]
    private partial void LogFilterRefused(string client, string filter, string code, double minutes);
}
