using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Agents;

/// <summary>
/// The fleet as a controller sees it. Losses are timed on the controller's clock from when it saw them, so no common clock is needed.
/// </summary>
/// <param name="grace">
/// How long an agent may take to be seen (again) after the controller itself has connected, before it counts as lost.
/// </param>
internal sealed class FleetView(TimeSpan grace)
{
    /// <summary>
    /// How much longer than the lease a loss must last. The agent's clock may be slower, and its workers need a moment to stop.
    /// </summary>
    public static readonly TimeSpan Margin = TimeSpan.FromSeconds(2);

    /// <summary>An agent without metrics for this long is lost. Agents send them at least every 10 s.</summary>
    public static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(30);

    // The limit is above the fleet size that a controller is designed for. Further agents are ignored.
    private const int MaxAgents = BulletinTopic.MaxAgents;

    private readonly Dictionary<string, SeenAgent> _agents = new(StringComparer.Ordinal);
    private SeenAgent[]? _sorted;
    private ILookup<string, SeenAgent>? _holders;
    private TimeSpan _firstSeen;

    public IsolatedAgents Isolated { get; } = new();

    /// <summary>All agents, in the order of their names.</summary>
    public IReadOnlyCollection<SeenAgent> Agents =>
        _sorted ??= [.. _agents.Values.OrderBy(static agent => agent.Name, StringComparer.Ordinal)];

    /// <summary>The send time of the latest echo that the broker returned. Losses are confirmed up to this time.</summary>
    public TimeSpan ConfirmedUntil { get; private set; } = TimeSpan.MinValue;

    /// <summary>The agent of this name; null if it is unknown.</summary>
    public SeenAgent? Find(string name) => _agents.GetValueOrDefault(name);

    /// <summary>Finds or adds the agent of this name; null if the name is invalid or there are too many agents.</summary>
    public SeenAgent? Of(string name, TimeSpan now)
    {
        if (_agents.TryGetValue(name, out var known))
        {
            return known;
        }

        if (!SafeName.IsSafe(name) || _agents.Count >= MaxAgents)
        {
            return null;
        }

        _sorted = null;
        return _agents[name] = new SeenAgent(name, Later(now, _firstSeen) + grace);
    }

    /// <summary>Stores an agent's birth message. Null means that the message was deleted.</summary>
    public void Describe(SeenAgent agent, AgentBirth? birth)
    {
        agent.Birth = birth;
        _holders = null;
    }

    /// <summary>The agents that announce a dataset of this name.</summary>
    public IEnumerable<SeenAgent> Holders(string dataset)
    {
        _holders ??= _agents
            .Values.SelectMany(static agent => agent.Birth?.Datasets ?? [], static (agent, known) => (known.Name, Agent: agent))
            .ToLookup(static entry => entry.Name, static entry => entry.Agent, StringComparer.Ordinal);
        return _holders[dataset];
    }

    /// <summary>Handles a message that reports an agent as online or offline.</summary>
    public void Alive(string name, AliveNote note, TimeSpan now)
    {
        if (Of(name, now) is not { } agent)
        {
            return;
        }

        agent.Lag.Shown = note;
        agent.Lag.ShownAt = now;

        // A silent agent may answer the controller's will with the same sign. Only its metrics end the silence.
        if (agent.Alive is { } known && (!note.IsNewsAfter(known) || (agent.IsSilent && note == known)))
        {
            return;
        }

        agent.Alive = note;
        if (note.State == AliveNote.Online)
        {
            agent.LostSince = null;
            agent.LastHeartbeatAt = now;
            agent.IsSilent = false;
        }
        else if (agent is { Birth: null, State: null, Foreign.Count: 0 })
        {
            // The sender is a tool or another controller that has left, or an agent whose other messages arrive later.
            Remove(name);
        }
        else if (agent.LostSince is null || agent.LostSince > now)
        {
            agent.LostSince = now;
        }
    }

    /// <summary>
    /// Records that an agent sent metrics, which proves that it may still write. Its online message proves less: a broker retains it after
    /// revoking the agent's rights.
    /// </summary>
    public void NoteHeartbeat(string name, TimeSpan now)
    {
        if (Find(name) is not { } agent)
        {
            return;
        }

        // After a reconnect, a cluster may repeat an older online message, which proves nothing.
        agent.LastHeartbeatAt = now;
        if (agent.IsSilent || agent.Alive is { State: AliveNote.Online })
        {
            agent.LostSince = null;
            agent.IsSilent = false;
        }
    }

    /// <summary>
    /// Restarts the loss timer of an agent that seems lost but sends metrics, while its online message cannot be read yet.
    /// </summary>
    public void Doubt(string name, TimeSpan now)
    {
        if (Find(name) is { IsUp: false } agent)
        {
            agent.LostSince = now + LongestSilence;
        }
    }

    /// <summary>Marks an agent as lost if its metrics have stopped and the broker has confirmed that none are in transit.</summary>
    /// <returns>True if this call marked the agent as lost.</returns>
    public bool JudgeSilence(SeenAgent agent, TimeSpan now, Effects effects)
    {
        if (!agent.IsUp || agent.Birth is null || agent.LastHeartbeatAt is not { } lastHeartbeat)
        {
            return false;
        }

        var over = lastHeartbeat + LongestSilence;
        if (now < over)
        {
            effects.Due(over - now);
        }
        else if (ConfirmedUntil < over)
        {
            effects.WantsEcho = true;
            effects.Due(TimeSpan.FromSeconds(1));
        }
        else
        {
            agent.LostSince = now;
            agent.IsSilent = true;
        }

        return agent.IsSilent;
    }

    /// <summary>Records the reason if an agent's event reports that it refuses its task.</summary>
    public void Refused(string name, AgentEvent? agentEvent)
    {
        const int longest = 300;
        if (agentEvent is { Event: "refused", Text: { } why } && Find(name) is { } agent)
        {
            agent.HasRefusedTask = agent.ConfirmedTask is null;
            agent.Refusal = why.Length <= longest ? why : $"{why[..longest]}…";
        }
    }

    /// <summary>Removes an agent, for example a retired one.</summary>
    public void Remove(string name)
    {
        _agents.Remove(name);
        _sorted = null;
        _holders = null;
    }

    /// <summary>
    /// Restarts all loss timers after the controller has reconnected, because it saw no agents meanwhile. An agent that does not report in
    /// time is lost.
    /// </summary>
    public void Reconnected(TimeSpan now)
    {
        _firstSeen = now;
        foreach (var agent in _agents.Values)
        {
            agent.LostSince = agent.Alive is { State: not AliveNote.Online } ? now : now + grace;
            agent.LastHeartbeatAt = null;
            agent.IsSilent = false;
        }
    }

    /// <summary>
    /// Records that the broker returned the echo sent at <paramref name="postedAt"/>. All earlier messages have then been read.
    /// </summary>
    public void Echoed(TimeSpan postedAt) => ConfirmedUntil = Later(ConfirmedUntil, postedAt);

    /// <summary>The time at which the agent's loss will have outlasted <paramref name="lease"/>; null while the agent is online.</summary>
    public static TimeSpan? OverAt(SeenAgent agent, TimeSpan lease) => agent.LostSince + lease + Margin;

    /// <summary>True if the loss has lasted longer than the lease and the broker has confirmed it since.</summary>
    public bool IsOver(SeenAgent agent, TimeSpan lease) => OverAt(agent, lease) is { } at && at <= ConfirmedUntil;

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
