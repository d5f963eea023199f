using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Topology;
using MQTTnet;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Passes every message of the broker to the parts of a session that it concerns.</summary>
/// <param name="agent">The session's agent.</param>
/// <param name="topics">Parses the topics.</param>
/// <param name="channels">Receive packets and presence.</param>
/// <param name="presence">Watches the retained messages under the agent's own name.</param>
/// <param name="runs">Recognizes the heartbeats of other runs.</param>
/// <param name="former">Waits for workers' notes.</param>
/// <param name="board">Receives job and fleet messages.</param>
/// <param name="live">Receives messages about live data.</param>
/// <param name="own">Receives the messages on all of FlameEdge's topics.</param>
internal sealed class MessageRouter(
    AgentId agent,
    TopicScheme topics,
    ListeningChannels channels,
    OwnPresence presence,
    RunSigns runs,
    FormerRuns former,
    MqttBulletin board,
    MqttLiveBoard live,
    FeedRoutes own
)
{
    private volatile bool _isBridged;

    /// <summary>True if the broker is a site's, which a bridge connects to the fleet's broker.</summary>
    public bool IsBridged => _isBridged;

    /// <summary>Notes what a tool's readers hold; null for an agent or a controller.</summary>
    public HeldFacts? Facts { get; set; }

    /// <summary>Routes one message. It runs for every message, so it must be quick.</summary>
    public void Take(MqttApplicationMessage message)
    {
        own.Take(message);
        var topic = topics.Read(message.Topic);
        switch (topic)
        {
            case DataTopic data:
                TakePacket(data, message.Payload);
                break;
            case HereTopic { Job.Value: CertificateTopics.Job }:
                break;
            case HereTopic here:
                TakeNote(here, message);
                break;
            case AliveTopic alive when alive.Agent == TopicScheme.Bridge:
                live.TakeBridge(message.Payload.ToArray());
                TakeBridge(!message.Payload.IsEmpty);
                break;
            case AliveTopic alive:
                TakeSign(alive, message);
                break;
            case NoticeTopic or LiveDataTopic:
                Pass(topic, message);
                break;
            case RepeatTopic request when request.Agent == agent:
                board.Requests.Take();
                break;
            default:
                break;
        }
    }

    /// <summary>Passes a heartbeat, a notice or a message about live data to its readers.</summary>
    /// <param name="isInDoubt">See <see cref="Bulletin.IsInDoubt"/>.</param>
    public void Show(ReceivedTopic topic, MqttApplicationMessage message, bool isInDoubt)
    {
        switch (topic)
        {
            case AliveTopic alive:
                var sign = new Bulletin(BulletinTopic.OfFleet(alive.Agent, BulletinKind.Alive), message.Payload.ToArray());
                board.Deliver(sign with { IsInDoubt = isInDoubt });
                break;
            case NoticeTopic notice:
                board.Deliver(notice.Topic, message.Payload.ToArray());
                break;
            case LiveDataTopic data:
                live.Take(data.Topic, message);
                break;
            default:
                break;
        }
    }

    /// <summary>Passes a packet to the channels.</summary>
    public void TakePacket(DataTopic topic, ReadOnlySequence<byte> message)
    {
        foreach (var channel in channels.All)
        {
            channel.Take(topic, message);
        }
    }

    /// <summary>Passes a worker's presence to the channels.</summary>
    public void TakePresence(HereTopic topic, HereMessage message)
    {
        if (runs.Concerns(topic.Agent, message.Alive))
        {
            Array.ForEach(channels.All, channel => channel.Here(topic, message));
        }
    }

    /// <summary>Passes an agent's heartbeat to the channels.</summary>
    public void TakeSign(AgentId of, AliveNote sign)
    {
        if (runs.Concerns(of, sign))
        {
            Array.ForEach(channels.All, channel => channel.Alive(of, sign));
        }
    }

    private void Pass(ReceivedTopic topic, MqttApplicationMessage message)
    {
        if (Facts is { } facts)
        {
            facts.Take(topic, message);
        }
        else
        {
            Show(topic, message, isInDoubt: false);
        }
    }

    private void TakeNote(HereTopic here, MqttApplicationMessage message)
    {
        var json = message.Payload.ToArray();
        former.Take(message.Topic, json);
        if (here.Agent == agent)
        {
            presence.FoundNote(message.Topic, json);
        }
        else if (here.Last == agent.Value && PresenceJson.ReadMessage(json) is { } read)
        {
            TakePresence(here, read);
        }
    }

    private void TakeBridge(bool isBridged)
    {
        if (_isBridged != isBridged)
        {
            _isBridged = isBridged;
            Array.ForEach(channels.All, static channel => channel.Renew());
        }
    }

    private void TakeSign(AliveTopic alive, MqttApplicationMessage message)
    {
        var note = message.Payload.ToArray();
        var sign = PresenceJson.ReadAlive(note);
        if (alive.Agent == agent && presence.FoundSign(note, sign))
        {
            former.Echo(isRetained: message.Retain);
        }

        Pass(alive, message);
        if (sign is not null)
        {
            TakeSign(alive.Agent, sign);
        }
    }
}
