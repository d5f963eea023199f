using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>Repeats the task that an agent lacks, and asks it for the messages that the controller lacks.</summary>
/// <remarks>Only a heartbeat causes a repeat, so nothing piles up for an agent that is away.</remarks>
internal sealed class AgentRepeats(ControllerParts parts, AgentTopicPosts posts)
{
    /// <summary>The most repeats within <see cref="RepeatPace.Patience"/>. A fleet that is only slow must not get more load.</summary>
    public const int MaxRepeats = 100;

    private TimeSpan _countedSince;
    private int _count;

    private ControllerCore Core => parts.Core;

    private bool IsInCharge => Core is { Epoch: > 0, Claims.Superseded: null };

    /// <summary>True if the controller lacks a message that an agent with heartbeats must have published.</summary>
    public static bool IsUnknown(SeenAgent? agent) =>
        agent is not { IsUp: true, Birth: { } birth, State: not null, Lag.Shown: { State: AliveNote.Online } sign }
        // If the broker has lost both the will and the next life sign, the sign of an earlier run still says "online".
        || (birth.AliveSession ?? sign.Session) != sign.Session;

    /// <summary>Compares a heartbeat with what the controller has sent and received.</summary>
    public void TakeHeartbeat(SeenAgent agent, ReadOnlySpan<byte> json, TimeSpan now)
    {
        if (!IsInCharge)
        {
            return;
        }

        var lag = agent.Lag;
        lag.Wills = null;
        var metrics = FleetJson.Read(json, FleetJson.Default.AgentMetrics);
        lag.TakesEmptyTask = metrics is { Workers.Count: 0 } && KeepsItsFolders(agent);
        FollowTask(agent, now);
        if (agent.State is not { } state || !IsOutdated(agent, state, metrics))
        {
            lag.Doubted = null;
            lag.Requests = IsUnknown(agent) ? lag.Requests : null;
        }
        else if (lag.Doubted is not { } doubted || !HasSameWork(doubted.State, state))
        {
            lag.Doubted = (state, now);
        }
        else if (now - doubted.Since >= RepeatPace.Patience)
        {
            Ask(agent, now);
        }
    }

    /// <summary>Asks the agent itself if the broker did not have its messages.</summary>
    public void AfterRead(string name, TimeSpan now)
    {
        if (IsInCharge && Core.MayWork(name) && Core.Fleet.Of(name, now) is { } agent && IsUnknown(agent))
        {
            Ask(agent, now);
        }
    }

    private static bool HasSameWork(AgentState one, AgentState other) => one.Work.SequenceEqual(other.Work);

    private static bool IsOutdated(SeenAgent agent, AgentState state, AgentMetrics? metrics) =>
        agent.Lag.ShowsOlderState
        || (
            metrics is { Workers: { } workers }
            && (metrics.Incarnation > state.Incarnation || metrics.Incarnation > agent.Birth?.Incarnation || !HasCounts(state, workers))
        );

    private static bool HasCounts(AgentState state, IReadOnlyDictionary<string, int> workers)
    {
        var counts = state.WorkCount ?? state.Work.CountBy(static work => work.Phase.ToString().ToLowerInvariant(), StringComparer.Ordinal);
        return counts.Count() == workers.Count && counts.All(count => workers.GetValueOrDefault(count.Key) == count.Value);
    }

    private static bool LacksTask(SeenAgent agent) =>
        agent.ConfirmedTask is null
        || agent.Lag.ShowsOlderTask
        || agent.State?.Work.Any(static work => work is { Phase: WorkPhase.Waiting, Reason: RepeatRequest.TaskReason }) == true;

    // An old agent deletes the jobs that its task does not list. Without a birth the release is unknown, so the controller must have
    // placed all of the fleet's jobs itself: it must know of no epoch that another state has used.
    private bool KeepsItsFolders(SeenAgent agent) => agent.Birth is null ? Core.Claims.Others.Count == 0 : !agent.IsOfOtherRelease;

    private void FollowTask(SeenAgent agent, TimeSpan now)
    {
        if (agent.SentTask is not { } task || !LacksTask(agent))
        {
            agent.Lag.Task = null;
        }
        else if (agent.Lag.Task is not var (sent, pace) || !ReferenceEquals(sent, task))
        {
            agent.Lag.Task = parts.Outbox.IsWaiting(TaskTopic(agent)) ? null : (task, new(now + RepeatPace.Patience));
        }
        else if (TryCount(pace, now))
        {
            RepeatTask(agent);
            parts.Inbox.AskForReview();
        }
    }

    private void Ask(SeenAgent agent, TimeSpan now)
    {
        var pace = agent.Lag.Requests ??= new(now);
        if (!TryCount(pace, now))
        {
            return;
        }

        // A bridge or the access rights have stopped the first request. The agent needs a task that can be repeated.
        if (pace.Count > 1)
        {
            MissingWills.TakeBack(agent, posts);
            if (agent.SentTask is null && agent.Lag.TakesEmptyTask && !(agent.State?.Epoch > Core.Epoch))
            {
                agent.Lag.NeedsTask = true;
                parts.Inbox.AskForReview();
            }
        }

        // An agent also answers a repeat of its task.
        RepeatTask(agent);
        posts.Ask(new(agent.Name));
    }

    // The task of a higher epoch must stay, because it shows that another controller has taken over.
    private void RepeatTask(SeenAgent agent)
    {
        if (agent.SentTask is { } task && !(agent.State?.Epoch > task.Epoch) && !parts.Outbox.IsWaiting(TaskTopic(agent)))
        {
            parts.Outbox.Post(TaskTopic(agent), FleetJson.Write(task, FleetJson.Default.AgentTask));
        }
    }

    private static BulletinTopic TaskTopic(SeenAgent agent) => BulletinTopic.OfFleet(new(agent.Name), BulletinKind.Task);

    private bool TryCount(RepeatPace pace, TimeSpan now)
    {
        if (now - _countedSince >= RepeatPace.Patience)
        {
            _countedSince = now;
            _count = 0;
        }

        // Half of the limit is for first repeats, so that agents which never answer cannot use it up.
        if (now < pace.Next || _count >= (pace.Count == 0 ? MaxRepeats : MaxRepeats / 2))
        {
            return false;
        }

        _count++;
        pace.NoteRepeat(now);
        return true;
    }
}
