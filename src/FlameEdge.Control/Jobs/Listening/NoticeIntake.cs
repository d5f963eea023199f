using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Requests;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>
/// Reads the messages of other clients, which are untrusted. A message that is unreadable or from a sender without the right is counted and
/// ignored.
/// </summary>
internal sealed class NoticeIntake(ControllerCore core, ControllerOptions options)
{
    public const string Unreadable = "it cannot be read";
    private const string NoAgent = "it was sent as an agent, but this name belongs to a controller or an operator";
    private const string NoController = "it was sent as a controller, but the policy lists no controller of this name";
    private const string OtherName = "it was sent under another agent's name";
    private const string WasRetired = "this gateway was retired; `flame-edge fleet forget NAME --undo` takes it back";
    private const string TooMany = "the fleet has more agents than a controller supports";
    private readonly OperatorIntake _operators = new(core);
    private Bulletin? _heldConfig;

    /// <summary>Messages that had no effect.</summary>
    public IgnoredNotices Ignored { get; } = new();

    /// <summary>Handles a received message.</summary>
    public void Take(Bulletin notice, Moment now)
    {
        if (notice.Topic.Agent is not { } agent || !SafeName.IsSafe(agent.Value) || notice.Json.Length > JobText.MaximumBytes)
        {
            Ignored.Add("others", "its topic has no name, or it is too long");
            return;
        }

        if (core.Retired.Contains(agent.Value))
        {
            if (!notice.Json.IsEmpty && notice.Topic.IsRetained)
            {
                core.Retired.Seen(agent.Value, now.Own);
            }

            if (!notice.Json.IsEmpty && notice.Topic.Kind == BulletinKind.Birth)
            {
                // It may have been away when it was retired. Its task then names the folders to delete.
                core.Fleet.Of(agent.Value, now.Own);
            }

            Ignored.Add(agent.Value, WasRetired);
            return;
        }

        var fault = notice.Topic.Job is { } job
            ? SafeName.IsSafe(job.Value)
                ? TakeOfJob(job.Value, agent.Value, notice, now)
                : Unreadable
            : TakeOfFleet(agent.Value, notice, now);
        if (fault is not null)
        {
            Ignored.Add(agent.Value, fault);
        }
    }

    /// <summary>Ends the standby mode after the standby has read its copy. From now on, requests are handled.</summary>
    public void EndStandby(Moment now)
    {
        core.IsStandby = false;
        if (_heldConfig is { } config)
        {
            Take(config, now);
        }
    }

    // These methods return why a message is ignored, or null if it was accepted.
    private string? TakeOfFleet(string name, Bulletin notice, Moment now) =>
        notice.Topic.Kind switch
        {
            BulletinKind.Birth => TakeBirth(name, notice, now),
            BulletinKind.State => notice.Json.IsEmpty ? null : TakeState(name, notice.Json.Span, now),
            BulletinKind.Alive => notice.Json.IsEmpty ? null : TakeAlive(name, notice.Json.Span, now),
            BulletinKind.Task => notice.Json.IsEmpty ? null : TakeTask(name, notice, now),
            BulletinKind.Config => name == options.Name ? TakeConfig(notice, now) : null,
            _ => null,
        };

    private string? TakeOfJob(string job, string agent, Bulletin notice, Moment now) =>
        notice.Topic.Kind switch
        {
            BulletinKind.Desired => core.IsStandby ? null : _operators.TakeRequest(job, agent, notice, now),
            BulletinKind.State or BulletinKind.Round => notice.Json.IsEmpty ? null : TakeJobNote(job, agent, notice.Json.Span),
            _ => null,
        };

    private string? TakeConfig(Bulletin notice, Moment now)
    {
        _heldConfig = core.IsStandby ? notice : null;
        return core.IsStandby ? null : _operators.TakeConfig(notice, now);
    }

    private string? TakeBirth(string name, Bulletin notice, Moment now)
    {
        var json = notice.Json.Span;
        if (json.IsEmpty)
        {
            if (core.Fleet.Find(name) is { } gone)
            {
                core.Fleet.Describe(gone, null);
            }

            return null;
        }

        // Looks for the key first, because a failed read throws. That would be half of the work for an agent's birth message.
        if (json.IndexOf("\"controller\""u8) >= 0 && FleetJson.Read(json, FleetJson.Default.ControllerBirth) is { } controller)
        {
            return TakeController(name, controller, notice.Signature, now);
        }

        if (FleetJson.Read(json, FleetJson.Default.AgentBirth) is not { } birth)
        {
            return Unreadable;
        }

        if (AgentFault(name, birth.Agent) is { } fault)
        {
            return fault;
        }

        if (core.Fleet.Of(name, now.Own) is not { } agent)
        {
            return TooMany;
        }

        static IEnumerable<(string, long?)> Data(AgentBirth of) =>
            of.DatasetsFor(isLive: true).Select(dataset => (dataset.Name, dataset.Rows));
        if (agent.Birth?.Incarnation != birth.Incarnation || !Data(agent.Birth).SequenceEqual(Data(birth)))
        {
            foreach (var life in core.Lives.Values)
            {
                life.Forget(name);
            }
        }

        core.Fleet.Describe(agent, birth);
        return null;
    }

    private string? AgentFault(string name, string claimedName) =>
        claimedName != name ? OtherName
        : core.MayWork(name) ? null
        : NoAgent;

    private string? TakeController(string name, ControllerBirth controller, NoticeSignature? signature, Moment now)
    {
        if (controller.Controller != name)
        {
            return OtherName;
        }

        if (!core.Senders.MayControl(name))
        {
            return NoController;
        }

        if (core.Senders.SignatureFault(signature, name) is { } fault)
        {
            return fault;
        }

        core.Controllers.Take(controller, now.Own);
        var isSelf = name == options.Name && controller.Session == options.Session;
        core.Claims.See(isSelf ? Math.Min(controller.Epoch, core.Claims.Highest) : controller.Epoch, $"controller '{name}'");
        if (
            !isSelf
            && core.Epoch > 0
            && controller.Epoch == core.Epoch
            && string.CompareOrdinal($"{name}/{controller.Session}", $"{options.Name}/{options.Session}") > 0
        )
        {
            core.Claims.Yield($"controller '{name}'");
        }

        return null;
    }

    private string? TakeState(string name, ReadOnlySpan<byte> json, Moment now)
    {
        if (FleetJson.Read(json, FleetJson.Default.AgentState) is not { } state)
        {
            return Unreadable;
        }

        if (AgentFault(name, state.Agent) is { } fault)
        {
            return fault;
        }

        if (core.Fleet.Of(name, now.Own) is not { } agent)
        {
            return TooMany;
        }

        core.Claims.NoteReported(state.Epoch, BulletinTopic.OfFleet(new AgentId(name), BulletinKind.Task));
        agent.Lag.ShowsOlderState = state.Incarnation < agent.State?.Incarnation && agent.Birth?.Incarnation != state.Incarnation;
        if (!agent.Lag.ShowsOlderState)
        {
            // The state of an agent that starts again can overtake its life sign. The time for which it was stopped is no loss.
            var isBack = agent.State is { State: AgentCondition.Disconnected, Reason: null } && state.State != AgentCondition.Disconnected;
            agent.LostSince = isBack && agent.LostSince < now.Own ? now.Own : agent.LostSince;
            agent.TakeState(state);
        }

        return null;
    }

    private string? TakeAlive(string name, ReadOnlySpan<byte> json, Moment now)
    {
        if (PresenceJson.ReadAlive(json) is not { } note)
        {
            return Unreadable;
        }

        // Tools and controllers also report that they are online. Only a client with a birth message, a state or work becomes an agent. A
        // run that a person started by hand may use an agent's name.
        if (note.Run is null)
        {
            core.Fleet.Alive(name, note, now.Own);
        }

        return null;
    }

    private string? TakeTask(string name, Bulletin notice, Moment now)
    {
        if (FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentTask) is not { } task)
        {
            return Unreadable;
        }

        if (!core.Senders.MayControl(task.Controller))
        {
            return NoController;
        }

        if (core.Senders.SignatureFault(notice.Signature, task.Controller) is { } fault)
        {
            return fault;
        }

        if (core.Fleet.Of(name, now.Own) is not { } agent)
        {
            return TooMany;
        }

        core.Claims.See(task.Epoch, $"controller '{task.Controller}'");
        agent.Lag.ShowsOlderTask = agent.SentTask is { } sent && (task.Epoch, task.Revision).CompareTo((sent.Epoch, sent.Revision)) < 0;
        if (core.Epoch == 0 || task.Epoch < core.Epoch)
        {
            agent.Foreign = [.. task.Jobs.Where(work => SafeName.IsSafe(work.Job))];
            agent.FormerProtocol = task.Protocol;
            agent.FormerTask = task;
            if (agent.SentTask is not null)
            {
                core.Former.Overwritten(agent);
            }
        }

        return null;
    }

    private string? TakeJobNote(string job, string agent, ReadOnlySpan<byte> json)
    {
        if (FleetJson.Read(json, FleetJson.Default.JobStatus) is { } status)
        {
            if (status.Controller != agent)
            {
                return OtherName;
            }

            if (!core.Senders.MayControl(agent))
            {
                return NoController;
            }

            core.Former.Take(job, status);
            core.Claims.NoteReported(status.Epoch, BulletinTopic.OfFleet(new AgentId(agent), BulletinKind.Birth));
            return null;
        }

        if (FleetJson.Read(json, ControllerJson.Default.TopAggregatorReport) is not { } note)
        {
            return Unreadable;
        }

        core.Lives.GetValueOrDefault(job)?.TakeReport(agent, note);
        return null;
    }
}
