using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt;

/// <summary>Publishes and watches the fleet's retained messages and events over a session's control connection.</summary>
/// <remarks>An unchanged retained message is delivered once, even if it arrives again after a reconnect or for another watcher.</remarks>
internal sealed class MqttBulletin(MqttSession session, NoticeSigner signer, TimeProvider time) : IBulletin, IRepairingBulletin
{
    // Recheck after one and three seconds, to find messages that were retained at the moment of the subscription.
    private const int Rechecks = 2;

    // A retained message follows the confirmation of its subscription within this time.
    private static readonly TimeSpan s_retainedBehind = TimeSpan.FromMilliseconds(250);

    private readonly Lock _gate = new();
    private readonly List<Watcher> _watchers = [];
    private readonly ConcurrentDictionary<BulletinTopic, ReadOnlyMemory<byte>> _signed = [];

    public string Session => session.SessionId;

    internal RepeatListener Requests { get; } = new(session, time);

    public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken)
    {
        json = NoticeTime.AddTo(topic, json, time.GetUtcNow());
        topic.RequirePostable(json);
        var message = signer.Sign(topic, session.Topics.Place(topic), json);
        if (!topic.IsRetained)
        {
            return session.Control.PublishAsync(session.Topics.Notice(topic), message, retain: false, cancellationToken);
        }

        if (!message.Equals(json))
        {
            _signed[topic] = json;
        }

        return session.RetainAsync(session.Topics.Notice(topic), message.ToArray(), cancellationToken);
    }

    public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken)
    {
        _signed.TryRemove(topic, out _);
        return session.ClearAsync(session.Topics.Notice(topic), cancellationToken);
    }

    public void RepeatAlive() => session.RepeatSoon(session.Topics.Alive(session.Agent));

    public Task WatchRightsAsync(Func<bool, Task> report, CancellationToken cancellationToken) =>
        new OldRightsWatch(session, "agent", RightsProblem.AgentPause).RunAsync(report, cancellationToken);

    public Bulletin Read(BulletinTopic topic, byte[] message) => signer.Read(topic, session.Topics.Place(topic), message);

    public Task<string?> PostForAgentsAsync(IReadOnlyList<Bulletin> notices, CancellationToken cancellationToken) =>
        session.Short.PublishAsync(
            notices.Select(notice => MqttLink.ToMessage(session.Topics.Notice(notice.Topic), new(notice.Json), retain: true)),
            cancellationToken
        );

    public Task<string?> AskAgentsAsync(IReadOnlyList<AgentId> agents, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            foreach (var watcher in _watchers.Where(static watcher => watcher.Topic.Job is null && IsRepeated(watcher.Topic.Kind)))
            {
                watcher.Forget(agents);
            }
        }

        return session.Short.PublishAsync(
            agents.Select(agent => MqttLink.ToMessage(session.Topics.Repeat(agent), new(RepeatRequest.Json), retain: false)),
            cancellationToken
        );

        static bool IsRepeated(BulletinKind kind) => kind is BulletinKind.Alive or BulletinKind.Birth or BulletinKind.State;
    }

    public Task WatchRequestsAsync(Action asked, CancellationToken cancellationToken) => Requests.RunAsync(asked, cancellationToken);

    /// <summary>Signs the retained messages again with a new certificate, because the old one will expire.</summary>
    public async Task SignAgainAsync(CancellationToken cancellationToken)
    {
        foreach (var (topic, json) in _signed)
        {
            await PostAsync(topic, json, cancellationToken);
        }
    }

    public async IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var watcher = AddWatcher(topic);
        string[] filter = [session.Topics.Notice(topic)];
        await using var recheck = new RetainedRecheck(
            token => session.Control.RenewAsync(filter, token),
            () => topic.IsRetained && watcher.Rechecks++ < Rechecks,
            time,
            session.Logger
        );
        try
        {
            await session.Control.SubscribeOrRetryAsync(filter, cancellationToken);
            recheck.Start();
            await foreach (var notice in watcher.Notices.Reader.ReadAllAsync(cancellationToken))
            {
                yield return notice;
            }
        }
        finally
        {
            RemoveWatcher(watcher);
            await session.Control.UnsubscribeAsync(filter, CancellationToken.None);
        }
    }

    public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
        session.Options.Profile.FewSubscriptions && HasWildcardFor(topic)
            ? ReadBrieflyAsync(topic, bound, cancellationToken)
            : this.FirstAsync(topic, bound, time, cancellationToken);

    /// <summary>Checks the signature of a message and passes the message to the watchers of its topic.</summary>
    internal void Deliver(BulletinTopic topic, byte[] message) => Deliver(Read(topic, message));

    /// <summary>Passes a message to the watchers of its topic.</summary>
    internal void Deliver(Bulletin notice)
    {
        lock (_gate)
        {
            foreach (var watcher in _watchers)
            {
                if (watcher.Topic.Covers(notice.Topic) && watcher.IsNews(notice))
                {
                    watcher.Notices.Writer.TryWrite(notice);
                }
            }
        }
    }

    /// <summary>Ends all watches.</summary>
    internal void Close()
    {
        lock (_gate)
        {
            foreach (var watcher in _watchers)
            {
                watcher.Notices.Writer.TryComplete();
            }
        }
    }

    // Controllers and tools read a topic for each agent. These reads take turns, and a later message arrives through the wildcard. The
    // wait for a turn does not count for the bound, or a message of a large fleet would seem to be missing.
    private async Task<Bulletin?> ReadBrieflyAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken)
    {
        var watcher = AddWatcher(topic);
        using var deadline = new Deadline(Timeout.InfiniteTimeSpan, time, cancellationToken);
        try
        {
            await session.Control.Reads.InTurnAsync(
                () =>
                {
                    deadline.Restart(bound);
                    return SubscribeBrieflyAsync(watcher, deadline.Token);
                },
                cancellationToken
            );
            var found = watcher.TakeNewest();
            while (found is null && await watcher.Notices.Reader.WaitToReadAsync(deadline.Token))
            {
                found = watcher.TakeNewest();
            }

            return found;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return watcher.TakeNewest();
        }
        finally
        {
            RemoveWatcher(watcher);
        }
    }

    private async Task SubscribeBrieflyAsync(Watcher watcher, CancellationToken cancellationToken)
    {
        string[] filter = [session.Topics.Notice(watcher.Topic)];
        try
        {
            await session.Control.SubscribeOrRetryAsync(filter, cancellationToken);
            await Deadline.TryAsync(
                s_retainedBehind,
                time,
                token => watcher.Notices.Reader.WaitToReadAsync(token).AsTask(),
                cancellationToken
            );
        }
        finally
        {
            await session.Control.UnsubscribeAsync(filter, CancellationToken.None);
        }
    }

    private bool HasWildcardFor(BulletinTopic topic)
    {
        lock (_gate)
        {
            return _watchers.Exists(watcher => watcher.Topic != topic && watcher.Topic.Covers(topic));
        }
    }

    private Watcher AddWatcher(BulletinTopic topic)
    {
        var watcher = new Watcher(topic, Queues.DropOldest<Bulletin>(topic.MaxWaiting, "notices"));
        lock (_gate)
        {
            _watchers.Add(watcher);
        }

        return watcher;
    }

    private void RemoveWatcher(Watcher watcher)
    {
        lock (_gate)
        {
            _watchers.Remove(watcher);
        }
    }

    private sealed record Watcher(BulletinTopic Topic, Channel<Bulletin> Notices)
    {
        private readonly Dictionary<BulletinTopic, Bulletin> _last = [];

        public int Rechecks { get; set; }

        /// <summary>Empties the queue and returns its last message; null if there is none, or if it is a deletion.</summary>
        public Bulletin? TakeNewest()
        {
            Bulletin? newest = null;
            while (Notices.Reader.TryRead(out var notice))
            {
                newest = notice.Json.IsEmpty ? null : notice;
            }

            return newest;
        }

        /// <summary>Makes the next message of each of these agents count as news.</summary>
        public void Forget(IEnumerable<AgentId> agents)
        {
            foreach (var agent in agents)
            {
                _last.Remove(Topic with { Agent = agent });
            }
        }

        public bool IsNews(Bulletin notice)
        {
            if (!notice.Topic.IsRetained)
            {
                return true;
            }

            if (
                _last.TryGetValue(notice.Topic, out var known)
                && known.Json.Span.SequenceEqual(notice.Json.Span)
                && known.Signature == notice.Signature
                && known.IsInDoubt == notice.IsInDoubt
            )
            {
                return false;
            }

            _last[notice.Topic] = notice;
            return true;
        }
    }
}
