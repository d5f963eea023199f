using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Decides which problems the fleet has, and stores them. Only the controller's loop may use it.</summary>
internal sealed class ProblemBook(ControllerCore core)
{
    private const int LongestText = 500;

    // When a site loses its line, its gateways go one by one. Each write holds all problems.
    private static readonly TimeSpan s_betweenWrites = TimeSpan.FromSeconds(2);

    private ProblemRecord _record = new([], []);
    private TimeSpan? _start;
    private TimeSpan? _writtenAt;

    /// <summary>The problems that have not ended, the oldest first. It stays the same object until they change.</summary>
    public IReadOnlyList<FleetProblem> Open => _record.Open;

    /// <inheritdoc cref="ProblemRecord.Notices"/>
    public IReadOnlyList<JobNotice> Notices => _record.Notices;

    /// <inheritdoc cref="ProblemRecord.Reporter"/>
    public string? Reporter => _record.Reporter;

    /// <inheritdoc cref="ProblemRecord.Reported"/>
    public IReadOnlyList<FleetProblem> Reported => _record.Reported ?? [];

    /// <summary>True after the first review. Until then the problems are those of the last run.</summary>
    public bool IsReviewed => _start is not null;

    /// <summary>True while a change waits for its write. It must not be published until then.</summary>
    public bool IsUnsaved { get; private set; }

    /// <summary>Restores the stored problems. Returns false if they cannot be read; those that still exist then begin again.</summary>
    public bool Load(byte[]? json)
    {
        var stored = json is null ? _record : FleetJson.Read(json, ProblemJson.Default.ProblemRecord);
        _record = stored is { Open: not null, Notices: not null } ? stored : _record;
        return ReferenceEquals(stored, _record);
    }

    /// <summary>Updates the problems after a review, and stores them if they have changed.</summary>
    public void Review(Moment now, Effects effects)
    {
        _start ??= now.Own;
        var open = FindOpen(_start.Value, now, effects);
        if (!open.SequenceEqual(Open))
        {
            Change(_record with { Open = open });
        }

        var notices = FindNotices();
        if (!notices.SequenceEqual(Notices))
        {
            Change(_record with { Notices = notices });
        }

        Store(now.Own, effects);
    }

    /// <summary>Why a problem has ended; null for an agent that is still away, but not yet for long enough to be listed.</summary>
    /// <param name="problem">A problem that is not in <see cref="Open"/>.</param>
    public string? EndingOf(FleetProblem problem) =>
        problem switch
        {
            { Kind: ProblemKinds.Lost, Agent: { } agent } => AgentProblems.EndingOf(core, agent),
            { Kind: ProblemKinds.FailedJob, Job: { } job } => JobProblems.EndingOf(core, job) ?? JobProblems.Recovery,
            { Kind: ProblemKinds.Upgrade } => UpgradeProblems.Ending,
            _ => ModelProblemSource.EndingOf(core, problem),
        };

    /// <summary>Records what a controller's webhook has in its queue, so that another controller does not report it again.</summary>
    /// <param name="problems">All problems whose end it has not reported.</param>
    /// <param name="notices">The events that it has just reported.</param>
    public void NoteReported(string reporter, IReadOnlyList<FleetProblem> problems, IReadOnlyList<JobNotice> notices)
    {
        if (reporter != Reporter || notices.Count > 0 || !problems.SequenceEqual(Reported))
        {
            var marked = Notices.Select(notice => notices.Contains(notice) ? notice with { IsReported = true } : notice);
            Change(_record with { Reporter = reporter, Reported = problems, Notices = [.. marked] });

            // Until the write, a restart or a takeover would repeat these messages.
            _writtenAt = null;
        }
    }

    private List<FleetProblem> FindOpen(TimeSpan start, Moment now, Effects effects)
    {
        var before = Open.DistinctBy(static problem => problem.Key).ToDictionary(static problem => problem.Key);
        var found = AgentProblems
            .Find(core, now, effects)
            .Concat(UpgradeProblems.Find(core, now, effects))
            .Concat(JobProblems.Find(core))
            .Concat(ModelProblemSource.Find(core))
            .Concat(core.Fleet.Isolated.Problems())
            .Concat(core.Rights.Find(core, now, effects));
        List<FleetProblem> open = [];
        foreach (var problem in found.DistinctBy(static problem => problem.Key))
        {
            var since = (before.Remove(problem.Key, out var known) ? known.Since : problem.Since) ?? now.World;
            open.Add(problem with { Text = RetainedForm.Cut(problem.Text, LongestText) ?? string.Empty, Since = UtcSeconds.Cut(since) });
        }

        // A problem ends only on evidence. After a start, the messages that have shown it may not have arrived yet.
        open.AddRange(before.Values.Where(problem => Lasts(problem, start, now, effects)));
        return
        [
            .. open.OrderBy(static problem => problem.Since)
                .ThenBy(static problem => problem.Kind, StringComparer.Ordinal)
                .ThenBy(static problem => problem.Job, StringComparer.Ordinal)
                .ThenBy(static problem => problem.Agent, StringComparer.Ordinal)
                .ThenBy(static problem => problem.Dataset, StringComparer.Ordinal),
        ];
    }

    private bool Lasts(FleetProblem problem, TimeSpan start, Moment now, Effects effects) =>
        problem switch
        {
            { Kind: ProblemKinds.Lost, Agent: { } agent } => AgentProblems.EndingOf(core, agent) is null,
            { Kind: ProblemKinds.FailedJob, Job: { } job } => JobProblems.EndingOf(core, job) is null,
            { Kind: ProblemKinds.Isolated } => false,
            { Kind: ProblemKinds.OldRights } => core.Rights.AreOld is null,
            { Kind: ProblemKinds.Upgrade, Agent: { } name } => UpgradeProblems.IsUncertain(core, name, now.Own - start, effects),
            _ => ModelProblemSource.IsUncertain(core, problem, start, now, effects),
        };

    // An event stays until a later one replaces it, because the webhook may look only after the next run has begun.
    private List<JobNotice> FindNotices()
    {
        var notices = Notices.Where(notice => core.Lives.ContainsKey(notice.Job)).ToList();
        foreach (var notice in JobNotices.Find(core))
        {
            var at = notices.FindIndex(known => (known.Kind, known.Job, known.Group) == (notice.Kind, notice.Job, notice.Group));
            if (at < 0)
            {
                notices.Add(notice);
            }
            else if (notices[at].Run != notice.Run)
            {
                notices[at] = notice;
            }
        }

        return notices;
    }

    private void Change(ProblemRecord record)
    {
        _record = record;
        IsUnsaved = true;
    }

    private void Store(TimeSpan now, Effects effects)
    {
        if (!IsUnsaved)
        {
            return;
        }

        if (_writtenAt + s_betweenWrites - now is { Ticks: > 0 } left)
        {
            effects.Due(left);
            return;
        }

        IsUnsaved = false;
        _writtenAt = now;
        var json = FleetJson.Write(_record, ProblemJson.Default.ProblemRecord);
        effects.Changes.Add(new StateChange(ControllerCore.Self, ProblemRecord.Key, json));
    }
}
