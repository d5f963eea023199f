using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Control.Jobs;

/// <summary>The fleet as a controller sees it. Losses count from when this side saw them, on this side's clock: no common one is needed.</summary>
/// <param name="grace">How long an agent may take to be seen (again) after the controller itself has connected, before it counts as lost.</param>
internal sealed class FleetView(TimeSpan grace)
{
    /// <summary>How much longer than the lease a loss must last: the agent's clock may run slower by so much, and what it stops needs a moment.</summary>
    public static readonly TimeSpan Margin = TimeSpan.FromSeconds(2);

    // More agents than a controller is made for; a name beyond them is dropped.
    private const int MostAgents = BulletinTopic.MostAgents;

    // Agents send metrics at least every 10 s.
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromSeconds(30);
    private readonly Dictionary<string, SeenAgent> _agents = new(StringComparer.Ordinal);
    private SeenAgent[]? _sorted;
    private ILookup<string, SeenAgent>? _holders;
    private TimeSpan _firstSeen;

    /// <summary>All agents, in the order of their names.</summary>
    public IReadOnlyCollection<SeenAgent> Agents =>
        _sorted ??= [.. _agents.Values.OrderBy(static agent => agent.Name, StringComparer.Ordinal)];

    /// <summary>Up to when losses are known to have lasted: the broker has since repeated something that was posted then.</summary>
    public TimeSpan ConfirmedUntil { get; private set; } = TimeSpan.MinValue;

    /// <summary>The agent of this name; null where nothing is known of it.</summary>
    public SeenAgent? Find(string name) => _agents.GetValueOrDefault(name);

    /// <summary>The agent of this name, made known where it was not; null where the name is none or there are too many.</summary>
    public SeenAgent? Of(string name, TimeSpan now)
    {
        if (_agents.TryGetValue(name, out var known))
        {
            return known;
        }

        if (!SafeName.IsSafe(name) || _agents.Count >= MostAgents)
        {
            return null;
        }

        _sorted = null;
        return _agents[name] = new SeenAgent(name, Later(now, _firstSeen) + grace);
    }

    /// <summary>Takes an agent's birth; null if it was deleted.</summary>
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

    /// <summary>A life sign.</summary>
    public void Alive(string name, AliveNote note, TimeSpan now)
    {
        if (Of(name, now) is not { } agent || (agent.Alive is { } known && !note.IsNewsAfter(known)))
        {
            return;
        }

        agent.Alive = note;
        if (note.State == AliveNote.Online)
        {
            agent.LostSince = null;
            agent.HeardAt = now;
            agent.IsSilent = false;
        }
        else if (agent is { Birth: null, State: null, Foreign.Count: 0 })
        {
            // A tool or another controller that has left, or an agent whose other notices come later.
            Remove(name);
        }
        else if (agent.LostSince is null || agent.LostSince > now)
        {
            agent.LostSince = now;
        }
    }

    /// <summary>Metrics of an agent. They show that it may still write, which its life sign does not: a broker keeps that after it has taken the agent's rights.</summary>
    public void Heard(string name, TimeSpan now)
    {
        if (Find(name) is not { } agent)
        {
            return;
        }

        // After a reconnect a cluster may repeat an older life sign, which proves nothing.
        agent.HeardAt = now;
        if (agent.IsSilent || agent.Alive is { State: AliveNote.Online })
        {
            agent.LostSince = null;
            agent.IsSilent = false;
        }
    }

    /// <summary>An agent that seems lost sends metrics, and its life sign cannot be read yet. Its loss begins anew.</summary>
    public void Doubt(string name, TimeSpan now)
    {
        if (Find(name) is { IsUp: false } agent)
        {
            agent.LostSince = now + s_longestSilence;
        }
    }

    /// <summary>Counts an agent as lost whose metrics have stopped, once the broker has confirmed that nothing is on the way.</summary>
    /// <returns>True where it has become lost by this.</returns>
    public bool JudgeSilence(SeenAgent agent, TimeSpan now, Effects effects)
    {
        if (!agent.IsUp || agent.Birth is null || agent.HeardAt is not { } heard)
        {
            return false;
        }

        var over = heard + s_longestSilence;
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

    /// <summary>An event of an agent; it may say that it refuses its task.</summary>
    public void Refused(string name, AgentEvent? said)
    {
        const int longest = 300;
        if (said is { Event: "refused", Text: { } why } && Find(name) is { } agent)
        {
            agent.Refusal = why.Length <= longest ? why : $"{why[..longest]}…";
        }
    }

    /// <summary>A device was retired.</summary>
    public void Remove(string name)
    {
        _agents.Remove(name);
        _sorted = null;
        _holders = null;
    }

    /// <summary>This side has a new connection. Nobody was watched meanwhile: every loss begins anew, and who is not seen again in time is lost.</summary>
    public void Reconnected(TimeSpan now)
    {
        _firstSeen = now;
        foreach (var agent in _agents.Values)
        {
            agent.LostSince = agent.Alive is { State: not AliveNote.Online } ? now : now + grace;
            agent.HeardAt = null;
            agent.IsSilent = false;
        }
    }

    /// <summary>The broker has repeated what was posted at <paramref name="postedAt"/>; whatever it knew then has been read.</summary>
    public void Echoed(TimeSpan postedAt) => ConfirmedUntil = Later(ConfirmedUntil, postedAt);

    /// <summary>When a loss will have lasted longer than <paramref name="lease"/>; null while the agent is there.</summary>
    public static TimeSpan? OverAt(SeenAgent agent, TimeSpan lease) => agent.LostSince + lease + Margin;

    /// <summary>True where the loss has lasted longer than the lease and the broker has confirmed it since.</summary>
    public bool IsOver(SeenAgent agent, TimeSpan lease) => OverAt(agent, lease) is { } at && at <= ConfirmedUntil;

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
