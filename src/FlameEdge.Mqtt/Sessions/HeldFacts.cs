using System.Buffers;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using MQTTnet;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>The retained messages that a tool's readers hold, and which have come again since a reconnect. Thread-safe.</summary>
/// <param name="self">The tool's name.</param>
/// <param name="session">The session in the tool's own heartbeat.</param>
/// <param name="show">Passes a message to the readers. Its last argument is true for a heartbeat that may be out of date.</param>
internal sealed class HeldFacts(AgentId self, string session, Action<ReceivedTopic, MqttApplicationMessage, bool> show)
{
    // Enough for 20,000 agents and 50,000 devices. Further topics are not checked.
    private const int MaxTopics = 200_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<AgentId, Sender> _senders = [];
    private readonly Dictionary<string, (ReceivedTopic Topic, int Connection)> _topics = new(StringComparer.Ordinal);
    private TaskCompletionSource? _echo;
    private int _connection;
    private bool _wasAwayLong;

    /// <summary>Wakes when a sender is back that was in doubt or lost.</summary>
    public Wakeup Returned { get; } = new();

    /// <summary>Wakes when a sender's heartbeat comes from the broker's store for the first time on a connection.</summary>
    public Wakeup Stored { get; } = new();

    /// <summary>The number of the tool's present connection.</summary>
    public int Connection => Volatile.Read(ref _connection);

    /// <summary>Puts everything in doubt. Call it before a new connection subscribes.</summary>
    /// <param name="wasAwayLong">True if a running broker has certainly noticed the end of the former connection.</param>
    public void Begin(int connection, bool wasAwayLong)
    {
        lock (_gate)
        {
            _connection = connection;
            _wasAwayLong = wasAwayLong;
        }
    }

    /// <summary>Notes a message of the broker, and passes it to the readers.</summary>
    public void Take(ReceivedTopic topic, MqttApplicationMessage message)
    {
        // The lock keeps the order of the broker's messages and of those that are made here.
        lock (_gate)
        {
            var isInDoubt = false;
            if (topic is AliveTopic alive)
            {
                isInDoubt = TakeSign(alive.Agent, message);
            }
            else
            {
                TakeOther(topic, message);
            }

            show(topic, message, isInDoubt);
        }
    }

    /// <summary>Completes when the broker next sends the tool's own heartbeat of this connection as a retained message.</summary>
    public Task NextEchoAsync()
    {
        lock (_gate)
        {
            _echo = new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _echo.Task;
        }
    }

    /// <summary>The heartbeats that have not come again.</summary>
    public List<string> MissingSigns()
    {
        lock (_gate)
        {
            return [.. _senders.Values.Where(sender => sender.Seen != _connection).Select(static sender => sender.Topic)];
        }
    }

    /// <summary>All topics that have not come again, the heartbeats first.</summary>
    public List<string> Missing()
    {
        lock (_gate)
        {
            return [.. MissingSigns(), .. _topics.Where(held => held.Value.Connection != _connection).Select(static held => held.Key)];
        }
    }

    /// <summary>The senders that are certainly online.</summary>
    public HashSet<AgentId> Confirmed()
    {
        lock (_gate)
        {
            return [.. _senders.Where(sender => IsConfirmed(sender.Value)).Select(static sender => sender.Key)];
        }
    }

    /// <summary>Reports all other senders as unknown.</summary>
    public void Doubt()
    {
        lock (_gate)
        {
            foreach (var (name, sender) in _senders.Where(sender => !IsConfirmed(sender.Value) && !sender.Value.IsLost))
            {
                Show(name, sender.Sign, isInDoubt: true);
            }
        }
    }

    /// <summary>The members of the fleet that this connection knows only from the broker's store.</summary>
    public List<AgentId> Unheard()
    {
        lock (_gate)
        {
            return [.. _senders.Where(sender => IsUnheard(sender.Value)).Select(static sender => sender.Key)];
        }
    }

    /// <summary>Confirms the stored heartbeat of an agent whose metrics have come.</summary>
    public void TakeMetrics(AgentId name)
    {
        lock (_gate)
        {
            if (_senders.GetValueOrDefault(name) is { } sender && IsUnheard(sender) && Hear(sender))
            {
                Show(name, sender.Sign, isInDoubt: false);
            }
        }
    }

    /// <summary>Reports these senders as unknown, unless they have spoken or the tool has connected again meanwhile.</summary>
    public void Suspect(IEnumerable<AgentId> names, int connection)
    {
        lock (_gate)
        {
            foreach (var name in names)
            {
                if (connection == _connection && _senders.GetValueOrDefault(name) is { IsStale: false } sender && IsUnheard(sender))
                {
                    sender.IsStale = true;
                    Show(name, sender.Sign, isInDoubt: true);
                }
            }
        }
    }

    /// <summary>Reports each sender without a heartbeat as lost. Its last messages stay. Those that others have not repeated go.</summary>
    /// <param name="settled">The senders that have had the time to repeat all their messages.</param>
    public void Judge(IReadOnlySet<AgentId> settled)
    {
        lock (_gate)
        {
            foreach (var (name, sender) in _senders.Where(sender => sender.Value.Seen != _connection && !sender.Value.IsLost))
            {
                sender.IsLost = true;
                Show(name, sender.Sign with { State = AliveNote.Lost }, isInDoubt: false);
            }

            foreach (var (text, (topic, _)) in _topics.Where(held => held.Value.Connection != _connection && IsDeleted(held.Value.Topic)))
            {
                _topics.Remove(text);
                show(topic, new() { Topic = text }, false);
            }
        }

        // A controller that has started again may be a standby, which posts no jobs although they exist.
        bool IsDeleted(ReceivedTopic topic) =>
            AuthorOf(topic) is { } author
            && settled.Contains(author)
            && _senders.GetValueOrDefault(author) is { } sender
            && !(topic is NoticeTopic { Topic.Job: not null } && sender.Restarted == _connection);
    }

    // The other topics name their receiver, or other programs may write them.
    private static AgentId? AuthorOf(ReceivedTopic topic) =>
        topic switch
        {
            NoticeTopic { Topic: { Kind: BulletinKind.State or BulletinKind.Round or BulletinKind.Event } notice } => notice.Agent,
            LiveDataTopic { Topic: { IsRetained: true } live } => live.Agent,
            _ => null,
        };

    private bool IsConfirmed(Sender sender) => sender.Seen == _connection && !sender.IsStale;

    // The agents of a run or at a sensors' broker post no metrics there.
    private bool IsUnheard(Sender sender) => sender.Seen == _connection && sender.Spoke != _connection && sender.Sign.Run is null;

    private void TakeOther(ReceivedTopic topic, MqttApplicationMessage message)
    {
        if (message.Payload.IsEmpty)
        {
            _topics.Remove(message.Topic);
            return;
        }

        var isRetained = topic is NoticeTopic { Topic.IsRetained: true } or LiveDataTopic { Topic.IsRetained: true };
        if (isRetained && (_topics.Count < MaxTopics || _topics.ContainsKey(message.Topic)))
        {
            _topics[message.Topic] = (topic, _connection);
        }

        if (!message.Retain && AuthorOf(topic) is { } author && _senders.GetValueOrDefault(author) is { } sender && Hear(sender))
        {
            Show(author, sender.Sign, isInDoubt: false);
        }
    }

    // Returns true if the heartbeat may be out of date.
    private bool TakeSign(AgentId name, MqttApplicationMessage message)
    {
        var sign = PresenceJson.ReadAlive(message.Payload.ToArray());
        if (name == self)
        {
            TakeOwnSign(sign, message.Retain);
            return false;
        }

        if (sign is not { State: AliveNote.Online })
        {
            _senders.Remove(name);
            return false;
        }

        if (!_senders.TryGetValue(name, out var sender))
        {
            if (_senders.Count >= MaxTopics)
            {
                return false;
            }

            _senders[name] = sender = new(message.Topic, sign);
        }

        sender.Restarted = sign.Session == sender.Sign.Session ? sender.Restarted : _connection;
        if (message.Retain && sender.Seen != _connection)
        {
            Stored.Send();
        }

        if (!message.Retain || sign != sender.Sign)
        {
            Hear(sender, isLive: !message.Retain);
        }

        sender.Sign = sign;
        See(sender);
        return sender.IsStale;
    }

    private void TakeOwnSign(AliveNote? sign, bool isRetained)
    {
        if (!isRetained || sign is not { State: AliveNote.Online } || sign.Session != session)
        {
            return;
        }

        if (sign.Connection == _connection)
        {
            _echo?.TrySetResult();
        }
        else if (_wasAwayLong)
        {
            // The broker has posted no last will for this tool, so it has crashed. It then keeps the heartbeats of dead senders too.
            foreach (var sender in _senders.Values.Where(sender => sender.Heard != _connection))
            {
                sender.IsStale = true;
            }

            Doubt();
        }
    }

    // The sender itself has sent something. Returns true if it was not confirmed before.
    private bool Hear(Sender sender, bool isLive = true)
    {
        var isNews = !IsConfirmed(sender);
        sender.Heard = _connection;
        sender.Spoke = isLive ? _connection : sender.Spoke;
        sender.IsStale = false;
        See(sender);
        if (isNews)
        {
            Returned.Send();
        }

        return isNews;
    }

    private void See(Sender sender)
    {
        sender.Seen = _connection;
        sender.IsLost = false;
    }

    private void Show(AgentId name, AliveNote sign, bool isInDoubt)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(sign, PresenceJson.Default.AliveNote);
        show(new AliveTopic(name), new() { Payload = new(json) }, isInDoubt);
    }

    /// <summary>A sender whose last heartbeat was online. The numbers are those of the tool's connections.</summary>
    private sealed class Sender(string topic, AliveNote sign)
    {
        public string Topic => topic;

        public AliveNote Sign { get; set; } = sign;

        /// <summary>When its heartbeat last came, perhaps only from the broker's store.</summary>
        public int Seen { get; set; }

        /// <summary>When it last sent something new.</summary>
        public int Heard { get; set; }

        /// <summary>When a message of it last came that was not from the broker's store.</summary>
        public int Spoke { get; set; }

        /// <summary>When it last came with another session.</summary>
        public int Restarted { get; set; }

        /// <summary>True if its heartbeat is from before a crash of the broker, or it has stayed silent.</summary>
        public bool IsStale { get; set; }

        /// <summary>True if it was reported as lost without a last will.</summary>
        public bool IsLost { get; set; }
    }
}
