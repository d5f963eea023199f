using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>The connection of one run of a program. Like the real one, it repeats its retained messages after a reconnect.</summary>
internal sealed class SimulatedLine(SimulatedBroker broker, AgentId name, TimeProvider time) : IBulletin, IRepairingBulletin, IContact
{
    private readonly ConcurrentDictionary<BulletinTopic, Bulletin> _retained = [];
    private long? _cutAt;
    private int _connections;

    public string Session { get; } = Guid.NewGuid().ToString("N")[..12];

    public bool IsConnected => _cutAt is null;

    public TimeSpan Silence => _cutAt is { } since ? time.GetElapsedTime(since) : TimeSpan.Zero;

    /// <summary>True while nothing passes in either direction, although the broker at its site answers.</summary>
    public bool IsBridgeCut { get; set; }

    public void Connect()
    {
        _cutAt = null;
        _connections++;
        broker.SignDelivered -= CorrectSign;
        broker.SignDelivered += CorrectSign;
        PublishAlive(AliveNote.Online);
        _retained.Values.ToList().ForEach(Publish);
    }

    public void Cut() => _cutAt ??= time.GetTimestamp();

    /// <summary>Ends the connection. The broker publishes the last will.</summary>
    public void End()
    {
        Cut();
        broker.SignDelivered -= CorrectSign;
        PublishAlive(AliveNote.Lost);
    }

    public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken)
    {
        topic.RequirePostable(json);
        var notice = new Bulletin(topic, json.ToArray());
        if (json.IsEmpty)
        {
            _retained.TryRemove(topic, out _);
        }
        else if (topic.IsRetained)
        {
            _retained[topic] = notice;
        }

        if (IsConnected)
        {
            Publish(notice);
        }

        return Task.CompletedTask;
    }

    public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) => PostAsync(topic, default, cancellationToken);

    public async IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var notices = Channel.CreateUnbounded<Bulletin>();
        broker.Subscribe(topic, notices.Writer);
        try
        {
            await foreach (var notice in notices.Reader.ReadAllAsync(cancellationToken))
            {
                if (!IsBridgeCut)
                {
                    yield return notice;
                }
            }
        }
        finally
        {
            notices.Writer.Complete();
        }
    }

    public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
        this.FirstAsync(topic, bound, time, cancellationToken);

    public void RepeatAlive()
    {
        if (IsConnected)
        {
            PublishAlive(AliveNote.Online);
        }
    }

    public Bulletin Read(BulletinTopic topic, byte[] message) => new(topic, message);

    public Task<string?> PostForAgentsAsync(IReadOnlyList<Bulletin> notices, CancellationToken cancellationToken)
    {
        notices.Where(_ => IsConnected).ToList().ForEach(Publish);
        return Task.FromResult<string?>(null);
    }

    public Task<string?> AskAgentsAsync(IReadOnlyList<AgentId> agents, CancellationToken cancellationToken)
    {
        agents.Where(_ => IsConnected).ToList().ForEach(broker.Ask);
        return Task.FromResult<string?>(null);
    }

    public Task WatchRightsAsync(Func<bool, Task> report, CancellationToken cancellationToken) => report(false);

    public async Task WatchRequestsAsync(Action asked, CancellationToken cancellationToken)
    {
        void Take(AgentId agent)
        {
            if (agent == name && IsConnected && !IsBridgeCut)
            {
                asked();
            }
        }

        broker.Asked += Take;
        try
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }
        finally
        {
            broker.Asked -= Take;
        }
    }

    private void CorrectSign(Bulletin sign)
    {
        if (sign.Topic.Agent == name && PresenceJson.ReadAlive(sign.Json.Span) != new AliveNote(Session, _connections, AliveNote.Online))
        {
            RepeatAlive();
        }
    }

    private void Publish(Bulletin notice)
    {
        if (!IsBridgeCut)
        {
            broker.Publish(notice);
        }
    }

    private void PublishAlive(string state)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(new(Session, _connections, state), PresenceJson.Default.AliveNote);
        Publish(new(BulletinTopic.OfFleet(name, BulletinKind.Alive), json));
    }
}
