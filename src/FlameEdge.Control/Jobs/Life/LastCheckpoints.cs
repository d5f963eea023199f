using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Fetches the last checkpoints of a paused or stopped run. Each top worker names its own once it has stopped working.</summary>
internal sealed class LastCheckpoints(JobLife life, ControllerOptions options)
{
    // A checkpoint that the controller cannot fetch or store must not block the job's next run. It stays in the agent's folder.
    private const int MaxFetches = 5;

    private static readonly TimeSpan s_fetchPause = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (string Hash, int Count, TimeSpan Next)> _fetches = new(StringComparer.Ordinal);

    private JobRecord Record => life.Record;

    private IEnumerable<WorkerRecord> Owing => Record.OwedCheckpoints is { } owed ? Record.Workers.Where(top => owed.Contains(top.Id)) : [];

    /// <summary>Notes which workers have a checkpoint to hand over. Call it when the run has just been stopped.</summary>
    public void Expect()
    {
        var tops = life.Results.All.SelectMany(static one => one.Tops);
        var working = tops.Where(top =>
            top is { Agent: not null, Attempt: > 0, RetryAt: null, Phase: not WorkPhase.Done } && (top.Phase is not null || Record.HasRun)
        );
        Record.OwedCheckpoints = working.Select(static top => top.Id).ToHashSet(StringComparer.Ordinal) is { Count: > 0 } ids ? ids : null;
    }

    /// <summary>The connected agents that still have a checkpoint of the stopped run to hand over.</summary>
    public IEnumerable<string> Senders(FleetView fleet) =>
        Owing.Where(top => IsOnline(top, fleet)).Select(static top => top.Agent).OfType<string>();

    /// <summary>True while a connected agent hands over a checkpoint of the stopped run, or has time left to name one.</summary>
    public bool AreAwaited(FleetView fleet, Moment now) =>
        (life.IsCheckpointArriving && Record.OwedCheckpoints is not null)
        || Owing.Any(top => IsOnline(top, fleet) && (HasStopped(top, fleet) || now.World - Record.OverSince < options.StopGrace));

    /// <summary>For each result, the newest checkpoint that a connected agent names and the controller lacks.</summary>
    public IEnumerable<(string Agent, CheckpointNote Note)> Lacking(FleetView fleet)
    {
        if (Record is { OwedCheckpoints: null } and not { Outcome: null, Wish: DesiredState.Pause })
        {
            yield break;
        }

        foreach (var (result, tops) in life.Results.All)
        {
            var (top, last) = tops.Select(top => (Top: top, Last: Named(top, fleet))).MaxBy(static one => one.Last?.Round);
            if (top.Agent is { } agent && last is not null && !(last.Round < result.Run.Newest?.Round) && life.Wants(last, agent))
            {
                yield return (agent, last);
            }
        }
    }

    /// <summary>Starts the fetches that are due, and releases the workers that have nothing more to hand over.</summary>
    public void Step(FleetView fleet, Moment now, Effects effects)
    {
        Record.OwedCheckpoints = Record.Wish == DesiredState.Delete ? null : Record.OwedCheckpoints;
        var pending = Lacking(fleet).Where(one => Fetch(one.Agent, one.Note, now, effects)).Select(static one => one.Note.Worker).ToList();
        if (pending.Count == 0 && !life.IsCheckpointArriving)
        {
            // An agent that returns gets all its tries again.
            _fetches.Keys.Except(Lacking(fleet).Select(static one => one.Note.Worker)).ToList().ForEach(top => _fetches.Remove(top));
            var left = Owing.Where(top => !HasStopped(top, fleet)).Select(static top => top.Id).ToHashSet(StringComparer.Ordinal);
            Record.OwedCheckpoints = left.Count > 0 ? left : null;
        }
    }

    private static bool IsOnline(WorkerRecord top, FleetView fleet) => top.Agent is { } agent && fleet.Find(agent)?.IsUp == true;

    // False once the checkpoint is given up.
    private bool Fetch(string agent, CheckpointNote note, Moment now, Effects effects)
    {
        var known = _fetches.GetValueOrDefault(note.Worker);
        var (count, next) = known.Hash == note.Hash ? (known.Count, known.Next) : (0, TimeSpan.Zero);
        if (life.IsCheckpointArriving)
        {
            return true;
        }

        if (count == MaxFetches)
        {
            return false;
        }

        if (now.Own >= next)
        {
            next = now.Own + s_fetchPause;
            _fetches[note.Worker] = (note.Hash, count + 1, next);
            effects.Checkpoints.Add((Record.Job, agent, note));
        }

        effects.Due(next - now.Own);
        return true;
    }

    private bool HasStopped(WorkerRecord top, FleetView fleet) =>
        ReportOf(top, fleet)?.Phase is WorkPhase.Paused or WorkPhase.Done or WorkPhase.Failed or WorkPhase.Refused;

    private CheckpointNote? Named(WorkerRecord top, FleetView fleet) =>
        ReportOf(top, fleet) is { Phase: WorkPhase.Paused or WorkPhase.Done, Checkpoint: { } last }
        && last.Worker == top.Id
        && last.IsValid()
            ? last
            : null;

    private WorkReport? ReportOf(WorkerRecord top, FleetView fleet) =>
        top.Agent is { } name && fleet.Find(name) is { IsUp: true } agent ? agent.ReportOf(Record.Job, Record.Generation, top) : null;
}
