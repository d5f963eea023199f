using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Keeping;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Control.Jobs.Privacy;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Requests;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Control.Jobs.Storing;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The controller's state and decisions, without network, disk or clock. Only the controller's loop may use it.</summary>
internal sealed class ControllerCore
{
    /// <summary>The collection of the stored jobs.</summary>
    public const string Jobs = "controller_jobs";

    /// <summary>The collection and the key of the controller's own state.</summary>
    public const string Self = "controller";

    private readonly ControllerOptions _options;
    private readonly SortedDictionary<string, JobLife> _jobs = new(StringComparer.Ordinal);
    private readonly PostedNotices _posted;
    private readonly PostedTasks _tasks;
    private readonly Repeater _repeater;
    private readonly ModelTrials _trials;
    private byte[] _stored = [];
    private bool _followsOther;

    public ControllerCore(ControllerOptions options)
    {
        _options = options;
        _posted = new(options.Name);
        Fleet = new(options.ReturnGrace);
        Removals = new(Fleet);
        Roster = new(Fleet, _jobs, Removals);
        _tasks = new(this, options.Name);
        Requests = new(this, _jobs, _posted, options);
        Intake = new(this, options);
        ChannelMembers = new(this, options);
        Controllers = new(options);
        Former = new(this, _posted, options.Name);
        IsStandby = options.StandsBy;
        Monitors = new(Fleet);
        Offers = new(Fleet, Monitors, _jobs);
        Models = new(Fleet, Offers, _jobs);
        _trials = new(Fleet, Offers, Monitors, MayWork);
        _repeater = new(_jobs, Requests.NewGeneration, Requests.Begin);
    }

    public FleetView Fleet { get; }

    public FleetRoster Roster { get; }

    public FolderRemovals Removals { get; }

    public ChannelMembers ChannelMembers { get; }

    public JobRequests Requests { get; }

    public SeenControllers Controllers { get; }

    public FormerWork Former { get; }

    /// <summary>True until a standby has read its copy. Until then it ignores requests.</summary>
    public bool IsStandby { get; set; }

    /// <inheritdoc cref="ControllerMemory.Origin"/>
    public string? Origin { get; private set; }

    /// <summary>The controller that had written the state when it was loaded; null if that is not known.</summary>
    public string? Writer { get; private set; }

    /// <summary>The epoch that tools find at <see cref="StandbyTopics.Active"/>; 0 for none.</summary>
    public long NamedEpoch { get; set; }

    /// <summary>Reads the messages that the controller receives.</summary>
    public NoticeIntake Intake { get; }

    public IReadOnlyDictionary<string, JobLife> Lives => _jobs;

    public LearnedModels Models { get; }

    public ModelOffers Offers { get; }

    public MonitorReports Monitors { get; }

    public DeletedJobs Deleted { get; } = new();

    public PrivacyAccounts Privacy { get; } = new();

    /// <summary>The agents that were retired.</summary>
    public RetiredAgents Retired => Roster.Retired;

    /// <summary>The numbers of signed requests that were acted on.</summary>
    public SeenNumbers Numbers { get; } = new();

    /// <summary>The number of the last signed configuration, if there was one.</summary>
    public long? ConfigNumber { get; set; }

    /// <summary>The last signed configuration, if there was one.</summary>
    public AcceptedSignature? ConfigSignature { get; set; }

    /// <summary>The status of the controller's webhook. Setting a new list makes the controller publish its birth message again.</summary>
    public IReadOnlyList<WebhookReport>? Webhooks { get; set; }

    public Problems.RightsProblem Rights { get; } = new();

    /// <summary>The epochs that the controller has claimed and seen.</summary>
    public EpochClaims Claims { get; } = new();

    /// <summary>The epoch in the controller's messages; 0 before it has claimed one.</summary>
    public long Epoch => Claims.Epoch;

    /// <summary>The rights of senders. They are read at every message, because the owner may change them.</summary>
    public Func<SenderRules> Rules { get; set; } = static () => SenderRules.Open;

    /// <summary>The current rights of senders.</summary>
    public SenderRules Senders => Rules();

    /// <summary>
    /// The size limit of a task before it is signed, in bytes. If no signature is required, a longer task is sent unsigned.
    /// </summary>
    public int LargestTask => BulletinTopic.MaximumWrittenBytes - (Senders.RequireSigned ? NoticeSignature.MostBytes : 0);

    /// <summary>The pace of reviews for the present size of the fleet.</summary>
    public ReviewPace Pace => ReviewPace.Of(Fleet.Agents.Count + _jobs.Values.Sum(static life => life.Record.Workers.Count));

    /// <summary>The number of reviews so far.</summary>
    public long Reviews { get; private set; }

    /// <summary>Restores the stored state. <paramref name="pages"/> holds the pages to which the records of large jobs refer.</summary>
    /// <exception cref="Diagnostics.StateException">The stored state is damaged.</exception>
    public void Load(byte[]? self, IEnumerable<byte[]> records, IReadOnlyDictionary<string, byte[]>? pages = null) =>
        StoredContent.Read($"controller '{_options.Name}'", () => Restore(self, records, pages));

    /// <summary>Claims the next epoch. The result must be stored before the epoch is published.</summary>
    public IReadOnlyList<StateChange> Claim()
    {
        Claims.Claim();
        _followsOther |= !Claims.Knows(Epoch - 1);
        Origin ??= _options.Session;
        return TakeOwnChange() is { } change ? [change] : [];
    }

    /// <summary>
    /// Updates the stored jobs from the messages that earlier controllers have published. Call it before the first review.
    /// </summary>
    public void CatchUpWithFleet(Moment now)
    {
        foreach (var (job, life) in _jobs)
        {
            CatchUp.Apply(life.Record, Fleet, Former.StatusOf(job, Controllers.Active?.Controller), now);
        }
    }

    /// <summary>True if this agent may get work.</summary>
    public bool MayWork(string name) => name != _options.Name && Senders.MayWork(name) && !Retired.Contains(name);

    /// <summary>The problems of the models on live data. Those of a lost agent stay, because it last reported them.</summary>
    public IEnumerable<ModelProblem> ModelProblems() =>
        ModelChecks
            .OfJobs(_jobs.Values)
            .Concat(
                Fleet
                    .Agents.Where(static agent => agent is { Birth: not null, IsDraining: false })
                    .SelectMany(agent => ModelChecks.OfAgent(agent, Monitors, Offers))
            );

    /// <summary>Decides what to do after the latest changes. Each effect is returned once, so the caller must carry it out.</summary>
    public Effects Review(Moment now)
    {
        Reviews++;
        var effects = new Effects();
        effects.Fetches.AddRange(Requests.Awaited.Where(submission => submission.Wish.Files is not null && _posted.IsNewFetch(submission)));
        ReviewAgents(now, effects);
        ReviewJobs(now, effects);
        if (TakeOwnChange() is { } change)
        {
            effects.Changes.Add(change);
        }

        _posted.Store(_jobs, effects);
        _tasks.Publish(now, effects);
        _posted.PublishJobs(_jobs, Epoch, Former.UnknownRuns(), now, effects);
        Former.Post(effects);
        return effects;
    }

    /// <summary>The content that is still in use.</summary>
    public IReadOnlySet<string> Used() =>
        _jobs
            .Values.SelectMany(static life => life.Record.Content())
            .Concat(Requests.Awaited.Concat(Requests.Deferred).SelectMany(submission => submission.Wish.Files?.Values ?? []))
            .Concat(Roster.Configs.All.Select(static config => config.Hash))
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>The jobs and workers that each agent should run. Agents without work are left out.</summary>
    public ILookup<string, TaskJob> Tasks(Moment now)
    {
        var own = _jobs.Values.SelectMany(life => life.Tasks.ByAgent(Fleet, now));
        var foreign = Fleet
            .Agents.Where(static agent => agent.Foreign.Count > 0)
            .SelectMany(agent => agent.Foreign.Where(IsUnknown), (agent, work) => (Agent: agent.Name, Task: work));
        return foreign
            .Concat(own)
            .DistinctBy(static entry => (entry.Agent, entry.Task.Job))
            .ToLookup(static entry => entry.Agent, static entry => entry.Task, StringComparer.Ordinal);
    }

    /// <summary>True for work that this controller has no record of, and that no run of its own takes the place of.</summary>
    public bool IsUnknown(TaskJob work) =>
        _jobs.GetValueOrDefault(work.Job)?.Record is { } record
            ? record.Outcome is not null && record.Generation != work.Generation && !record.EarlierGenerations.Contains(work.Generation)
            // A deleted job stays in the task of an agent that waits for its upgrade.
            : !Removals.Runs.Exists(run => run.IsUnwanted && run.Name == $"{work.Job}.{work.Generation}");

    // Such work must not return when this controller's own run has ended.
    private bool IsReplaced(TaskJob work) =>
        _jobs.GetValueOrDefault(work.Job) is { IsOver: false } life && life.Record.Generation != work.Generation;

    private void Restore(byte[]? self, IEnumerable<byte[]> records, IReadOnlyDictionary<string, byte[]>? pages)
    {
        if (FleetJson.ReadStored(self, ControllerJson.Default.ControllerMemory) is { } memory)
        {
            Claims.Load(memory.Epoch);
            Claims.Others = [.. memory.OtherEpochs?.OfType<EpochRange>() ?? []];
            Removals.Runs = memory.EndedRuns?.FindAll(static run => run is { Name: not null, Agents: not null }) ?? [];
            Roster.Load(memory);
            Numbers.Load(memory.Numbers ?? new Dictionary<string, long>());
            Deleted.All = memory.DeletedJobs?.FindAll(static job => job is { Job: not null, Versions: not null }) ?? [];
            Fleet.Isolated.All = memory.Isolations?.FindAll(static one => one is { Agent: not null, Peers: not null }) ?? [];
            Privacy.Spent = memory.SpentPrivacy ?? [];
            Origin = memory.Origin;
            Writer = memory.Writer;
            ConfigNumber = memory.ConfigNumber;
            ConfigSignature = memory.ConfigSignature;
            _stored = self!; // The memory was read from these bytes, so they are not null.
        }

        foreach (var life in records.Select(json => StoredJob.Open(json, pages, _options)).OfType<JobLife>())
        {
            _jobs[life.Record.Job] = life;
        }
    }

    private StateChange? TakeOwnChange()
    {
        var memory = Roster.ToMemory(Epoch) with
        {
            Origin = Origin,
            Writer = _options.Name,
            OtherEpochs = Claims.Others.Count > 0 ? Claims.Others : null,
            EndedRuns = Removals.Runs.Count > 0 ? Removals.Runs : null,
            DeletedJobs = Deleted.All.Count > 0 ? Deleted.All : null,
            Isolations = Fleet.Isolated.All.Count > 0 ? Fleet.Isolated.All : null,
            SpentPrivacy = Privacy.Spent.Count > 0 ? Privacy.Spent : null,
            Numbers = Numbers.Highest,
            ConfigNumber = ConfigNumber,
            ConfigSignature = ConfigSignature,
        };
        var json = FleetJson.Write(memory, ControllerJson.Default.ControllerMemory);
        if (json.AsSpan().SequenceEqual(_stored))
        {
            return null;
        }

        _stored = json;
        return new StateChange(Self, Self, json, IsManifest: true);
    }

    private void ReviewAgents(Moment now, Effects effects)
    {
        foreach (var agent in _jobs.Values.SelectMany(life => life.Record.Workers).Select(worker => worker.Agent).OfType<string>())
        {
            Fleet.Of(agent, now.Own);
        }

        foreach (var agent in Fleet.Agents)
        {
            agent.IsDraining = Roster.Drained.Contains(agent.Name) || !MayWork(agent.Name);
            if (agent.LostSince > now.Own)
            {
                effects.Due(agent.LostSince.Value - now.Own);
            }

            if (agent is { SentTask: not null, Foreign.Count: > 0 } && agent.Foreign.Any(IsReplaced))
            {
                agent.Foreign = [.. agent.Foreign.Where(work => !IsReplaced(work))];
            }

            if (agent is { HasRefusedTask: true, IsUp: true, IsDraining: false } && agent.State?.Epoch >= Epoch)
            {
                Claims.NoteShared(BulletinTopic.OfFleet(new(agent.Name), BulletinKind.Task));
            }

            if (Fleet.JudgeSilence(agent, now.Own, effects))
            {
                effects.Warnings.Add(
                    $"agent '{agent.Name}' counts as lost: it is connected, but sends no metrics. Check its access rights at the broker, "
                        + $"and that a bridge, if there is one, forwards fleet/{agent.Name}/metrics"
                );
            }
        }

        Fleet.Isolated.Review(Fleet, agent => MayWork(agent) && !Roster.Drained.Contains(agent));
        Roster.Configs.Store(effects);
        foreach (var name in Retired.TakeDue(now.Own, effects))
        {
            Fleet.Remove(name);
            Monitors.Forget(name);
            _tasks.Forget(name);
            effects.Retired.Add(name);
        }
    }

    private void ReviewJobs(Moment now, Effects effects)
    {
        FormerWithdrawals.Adopt(Fleet, _jobs);
        _repeater.Step(now, effects);
        var load = new FleetLoad(Fleet, LargestTask);
        var users = Offers.Users();
        var gateways = Monitors.Gateways();
        foreach (var life in _jobs.Values)
        {
            life.Progress.Gateways = gateways;
            life.Record.IsUsedLive |= users.Contains(life.Record.Job);
            life.Record.TakenBackAt = _followsOther ? now.World : life.Record.TakenBackAt;
            life.Forgive();
            life.AddTo(load);
        }

        _followsOther = false;

        foreach (var life in _jobs.Values.ToList())
        {
            life.Step(Fleet, load, Models, now, effects);
            if (life.HasFinalModels)
            {
                Removals.RemoveEarlier(life.Record.Job);
            }

            if (life.Record.Wish == DesiredState.Delete && life.IsOver && life.Ending.IsQuiet(Fleet, now))
            {
                Requests.Delete(life.Record.Job);
                effects.HasWaste = true;
            }
        }

        if (Requests.AcceptDeferred(now))
        {
            // The new run has its workers before its state is published.
            ReviewJobs(now, effects);
            return;
        }

        _trials.Step(_jobs.Values, now, effects);
        Removals.Confirm();
    }
}
