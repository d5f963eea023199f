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

    /// <summary>Routes one message. It runs for every message, so it must be quick.</summary>
    public void Take(MqttApplicationMessage message)
    {
        own.Take(message);
        switch (topics.Read(message.Topic))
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
                TakeBridge(!message.Payload.IsEmpty);
                break;
            case AliveTopic alive:
                TakeSign(alive, message);
                break;
            case NoticeTopic notice:
                board.Deliver(notice.Topic, message.Payload.ToArray());
                break;
            case RepeatTopic request when request.Agent == agent:
                board.Requests.Take();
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

        board.Deliver(new Bulletin(BulletinTopic.OfFleet(alive.Agent, BulletinKind.Alive), note));
        if (sign is not null)
        {
            TakeSign(alive.Agent, sign);
        }
    }
}
