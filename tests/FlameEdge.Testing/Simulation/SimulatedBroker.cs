using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>The notices of a broker that can lose its retained messages, or return to older ones.</summary>
/// <param name="seen">Gets each notice that is published.</param>
internal sealed class SimulatedBroker(Action<Bulletin> seen)
{
    private readonly Lock _gate = new();
    private readonly List<(BulletinTopic Topic, ChannelWriter<Bulletin> Notices)> _watchers = [];
    private Dictionary<BulletinTopic, Bulletin> _retained = [];

    /// <summary>Gets each life sign that it delivers.</summary>
    public Action<Bulletin>? SignDelivered { get; set; }

    /// <summary>Gets each request to repeat, with the agent that is asked.</summary>
    public Action<AgentId>? Asked { get; set; }

    /// <summary>True while no agent receives requests to repeat, as agents of 0.4.0 do not.</summary>
    public bool LosesRequests { get; set; }

    /// <summary>Chooses the messages on retained topics that it confirms and then loses.</summary>
    public Predicate<Bulletin>? Loses { get; set; }

    /// <summary>True while new subscriptions get no retained messages.</summary>
    public bool HidesRetained { get; set; }

    public IReadOnlyList<Bulletin> Retained
    {
        get
        {
            lock (_gate)
            {
                return [.. _retained.Values];
            }
        }
    }

    /// <summary>Starts again with these retained messages. Clients get them as after a new subscription.</summary>
    public void Restart(IEnumerable<Bulletin> retained)
    {
        lock (_gate)
        {
            _retained = retained.ToDictionary(static notice => notice.Topic);
            _retained.Values.ToList().ForEach(Deliver);
        }
    }

    /// <summary>Passes a request to repeat to an agent.</summary>
    public void Ask(AgentId agent) => (LosesRequests ? null : Asked)?.Invoke(agent);

    public void Publish(Bulletin notice)
    {
        lock (_gate)
        {
            if (notice.Topic.IsRetained && Loses?.Invoke(notice) == true)
            {
                return;
            }

            if (notice.Json.IsEmpty)
            {
                _retained.Remove(notice.Topic);
            }
            else if (notice.Topic.IsRetained)
            {
                _retained[notice.Topic] = notice;
            }

            seen(notice);
            Deliver(notice);
            if (notice.Topic.Kind == BulletinKind.Alive)
            {
                SignDelivered?.Invoke(notice);
            }
        }
    }

    /// <summary>Sends the retained notices of a topic and all later ones, until the writer is completed.</summary>
    public void Subscribe(BulletinTopic topic, ChannelWriter<Bulletin> notices)
    {
        lock (_gate)
        {
            _retained
                .Values.Where(notice => !HidesRetained && topic.Covers(notice.Topic))
                .ToList()
                .ForEach(notice => notices.TryWrite(notice));
            _watchers.Add((topic, notices));
        }
    }

    private void Deliver(Bulletin notice) =>
        _watchers.RemoveAll(watcher => watcher.Topic.Covers(notice.Topic) && !watcher.Notices.TryWrite(notice));
}
