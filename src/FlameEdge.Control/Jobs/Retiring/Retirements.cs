using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Retiring;

/// <summary>Starts the work at the broker for agents that were retired or taken back. An agent has one such work at a time.</summary>
internal sealed class Retirements
{
    private static readonly TimeSpan s_retry = TimeSpan.FromMinutes(1);
    private readonly ControllerParts _parts;
    private readonly ControllerWork _work;
    private readonly RetainedFleetNotices _retained;
    private readonly StoredSteps _stored;
    private readonly ConfigMoves _moves;
    private readonly ConfigReplies _replies;
    private readonly HashSet<string> _due = new(StringComparer.Ordinal);
    private readonly HashSet<string> _moving = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _failed = new(StringComparer.Ordinal);

    public Retirements(ControllerParts parts, ControllerWork work, RetainedFleetNotices retained, CopyServer copies)
    {
        _parts = parts;
        _work = work;
        _retained = retained;
        _stored = new(parts, copies);
        _moves = new(parts, _stored);
        _replies = new(parts, work);
    }

    private FleetRoster Roster => _parts.Core.Roster;

    /// <summary>Starts what is due. Call it when a review's changes are stored.</summary>
    public void Follow(Effects effects)
    {
        var now = _parts.Inbox.Now.Own;
        _stored.Follow(effects);
        foreach (var (name, _) in _failed.Where(failure => failure.Value <= now))
        {
            _failed.Remove(name);
            _due.Add(name);
        }

        _due.UnionWith(effects.Retired);
        _due.UnionWith(Roster.Configs.Heirs.Keys.Where(name => !Roster.Retired.IsNew(name) && IsIdle(name)));
        _due.RemoveWhere(name => !Roster.Retired.Contains(name));
        foreach (var name in _due.Where(name => !_moving.Contains(name)).ToList())
        {
            _due.Remove(name);
            Start(name, TakeDownAsync);
        }

        foreach (var kept in Roster.Configs.All.Where(kept => MayRestore(kept.Agent)))
        {
            Start(kept.Agent, (name, token) => MoveAsync(name, _moves.RestoreAsync, token));
        }

        foreach (var later in _failed.Values)
        {
            effects.Due(later - now);
        }

        _replies.Follow(effects, name => !_moving.Contains(name) && !Roster.Retired.IsNew(name));
    }

    private bool IsIdle(string name) => !_moving.Contains(name) && !_failed.ContainsKey(name);

    // An agent that replaces another one gets that agent's configuration, and not its own older one.
    private bool MayRestore(string name) => !Roster.Retired.Contains(name) && IsIdle(name) && !Roster.Configs.Heirs.Values.Contains(name);

    private void Start(string name, Func<string, CancellationToken, Task> work)
    {
        _moving.Add(name);
        _work.Start($"what '{name}' has left", token => work(name, token));
    }

    private async Task TakeDownAsync(string name, CancellationToken cancellationToken)
    {
        var agent = new AgentId(name);
        await _retained.ClearAsync(agent, cancellationToken);
        await MoveAsync(name, _moves.TakeAwayAsync, cancellationToken);
        if (await _stored.AskAsync(() => Roster.Retired.Contains(name), cancellationToken))
        {
            await _retained.ClearRestAsync(agent, _parts.TakeDownAsync, cancellationToken);
        }
    }

    private async Task MoveAsync(string name, Func<string, CancellationToken, Task> move, CancellationToken cancellationToken)
    {
        var isDone = false;
        try
        {
            await move(name, cancellationToken);
            isDone = true;
        }
        catch (Exception error) when (error is FlameEdgeException or IOException)
        {
            _parts.Log.LogWarning(
                $"the configuration of {name} stays where it is, and the controller tries again in a minute: {error.Message}"
            );
        }
        finally
        {
            await _parts.Inbox.PostAsync(End, cancellationToken);
        }

        void End(Moment now)
        {
            _moving.Remove(name);
            if (!isDone)
            {
                _failed[name] = now.Own + s_retry;
            }
        }
    }
}
