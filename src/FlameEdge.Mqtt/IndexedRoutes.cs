using System.Collections;
using FlameEdge.Topology;
using MQTTnet;
using MQTTnet.Protocol;
using MQTTnet.Server;

namespace FlameEdge.Mqtt;

/// <summary>Finds the receivers of the embedded broker's messages by an index of the subscriptions. Thread-safe.</summary>
/// <remarks>
/// The server library checks each message against each client. Without the index, the cost of a round would grow with the square of the
/// number of workers.
/// </remarks>
internal sealed class IndexedRoutes
{
    // The key of all filters that end with a wildcard.
    private const string Open = "#";

    private readonly Lock _gate = new();

    // Indexed by the filter's end, then by filter, then by client. Workers' filters end with an agent, and with a worker or a role.
    private readonly Dictionary<string, Dictionary<string, Dictionary<string, Route>>> _routes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (IDictionary Session, HashSet<string> Filters)> _clients = new(StringComparer.Ordinal);

    /// <summary>Follows the subscriptions of a server that has no clients yet.</summary>
    public IndexedRoutes(MqttServer server)
    {
        server.InterceptingSubscriptionAsync += added => Change(() => Add(added));
        server.ClientUnsubscribedTopicAsync += ended => Change(() => Remove(ended.ClientId, ended.TopicFilter));
        server.SessionDeletedAsync += deleted => Change(() => Forget(deleted.Id, deleted.SessionItems));
        server.ValidatingConnectionAsync += connecting =>
            connecting is { CleanSession: true, ClientId: { } client } ? Change(() => Forget(client, session: null)) : Task.CompletedTask;
    }

    /// <summary>Queues a message that is not retained for all its subscribers. Returns their number.</summary>
    public int Deliver(string sender, MqttApplicationMessage message)
    {
        var receivers = new Dictionary<string, Route>(StringComparer.Ordinal);
        lock (_gate)
        {
            Find(EndOf(message.Topic), message.Topic, sender, receivers);
            Find(message.Topic[(message.Topic.LastIndexOf('/') + 1)..], message.Topic, sender, receivers);
            Find(Open, message.Topic, sender, receivers);
        }

        foreach (var route in receivers.Values)
        {
            route.Session.TryEnqueueApplicationMessage(CopyOf(message, route.Quality), out _);
        }

        return receivers.Count;
    }

    // The last two levels, as far as they are no wildcards.
    private static string EndOf(string text) =>
        text.Split('/') switch
        {
            [.., "+" or Open] => Open,
            [.., not "+" and var before, var last] => $"{before}/{last}",
            var levels => levels[^1],
        };

    private static MqttApplicationMessage CopyOf(MqttApplicationMessage message, MqttQualityOfServiceLevel maxQuality) =>
        new()
        {
            Topic = message.Topic,
            Payload = message.Payload,
            QualityOfServiceLevel = message.QualityOfServiceLevel < maxQuality ? message.QualityOfServiceLevel : maxQuality,
        };

    private Task Change(Action change)
    {
        lock (_gate)
        {
            change();
        }

        return Task.CompletedTask;
    }

    private void Find(string level, string topic, string sender, Dictionary<string, Route> receivers)
    {
        foreach (var (_, clients) in _routes.GetValueOrDefault(level)?.Where(filter => TopicFilter.Matches(filter.Key, topic)) ?? [])
        {
            foreach (var (client, route) in clients.Where(one => !one.Value.SkipsOwn || one.Key != sender))
            {
                receivers[client] = receivers.TryGetValue(client, out var other) && other.Quality > route.Quality ? other : route;
            }
        }
    }

    private void Add(InterceptingSubscriptionEventArgs added)
    {
        var client = added.ClientId;
        var filter = added.TopicFilter.Topic;
        var level = EndOf(filter);
        var filters = _routes.GetValueOrDefault(level) ?? (_routes[level] = new(StringComparer.Ordinal));
        var clients = filters.GetValueOrDefault(filter) ?? (filters[filter] = new(StringComparer.Ordinal));
        clients[client] = new(added.Session, added.TopicFilter.QualityOfServiceLevel, added.TopicFilter.NoLocal);
        var held = _clients.GetValueOrDefault(client).Filters ?? new(StringComparer.Ordinal);
        held.Add(filter);
        _clients[client] = (added.SessionItems, held);
    }

    private void Remove(string client, string filter)
    {
        if (!_clients.TryGetValue(client, out var known) || !known.Filters.Remove(filter))
        {
            return;
        }

        var filters = _routes[EndOf(filter)];
        if (filters[filter].Remove(client) && filters[filter].Count == 0 && filters.Remove(filter) && filters.Count == 0)
        {
            _routes.Remove(EndOf(filter));
        }
    }

    // The end of a session may be reported after the client's next one has begun.
    private void Forget(string client, IDictionary? session)
    {
        if (_clients.TryGetValue(client, out var known) && (session is null || session == known.Session))
        {
            known.Filters.ToList().ForEach(filter => Remove(client, filter));
            _clients.Remove(client);
        }
    }

    private readonly record struct Route(MqttSessionStatus Session, MqttQualityOfServiceLevel Quality, bool SkipsOwn);
}
