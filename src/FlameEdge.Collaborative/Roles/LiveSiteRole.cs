using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// A Canoe site on telemetry. It classifies every window, learns the labelled ones, and exchanges knowledge until the job is stopped.
/// Steps: <c>open &gt;&gt; (hear &gt;&gt; learn)* &gt;&gt; leave</c>.
/// </summary>
internal sealed class LiveSiteRole(RoleContext context) : IRole
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_reportEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_save = TimeSpan.FromHours(1);
    private static readonly Batch? s_nothing = new(Array.Empty<float>(), Array.Empty<int>());
    private readonly SiteMemory _memory = new(context.State, context.Worker.Id);
    private readonly RelativeMemory _relativeMemory = new(context.State, context.Worker.Id);
    private DatasetSpec? _dataset;
    private IFollowedDatasets? _followed;
    private SharedSite? _site;
    private LiveRows? _rows;
    private SiteEvents? _events;
    private SiteMessages? _messages;
    private string? _fault;
    private string? _from;
    private SiteReports? _reports;
    private long? _reportedAt;
    private int _past;
    private IReadOnlyList<string> _offered = [];
    private long _saved;
    private long _savedAt;
    private long? _askedAt;

    public Step Compose() =>
        new Tasklet("open", OpenAsync)
        >> Loop.Until(() => _messages!.IsOver, new Tasklet("hear", ReceiveAsync) >> new Tasklet("learn", LearnAsync))
        >> new Tasklet("leave", LeaveAsync);

    public async ValueTask DisposeAsync()
    {
        if (_rows is not null)
        {
            await _followed!.FollowAsync(_dataset!, null, withPast: false, CancellationToken.None); // Both fields are set before _rows.
        }

        // A site that failed to open must not overwrite the state that it could not read.
        if (_rows is not null)
        {
            try
            {
                await KeepAsync(CancellationToken.None);
            }
            catch (StateException)
            {
                // The progress since the last save, up to an hour, is lost.
            }
        }

        await (_messages?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        var job = context.Job;
        _dataset = context.Worker.Dataset is { } id
            ? job.Datasets[id]
            : throw new TopologyException($"{context.Worker.Id} has no dataset: set isDataConsumer on role '{context.Worker.Role}'");
        _followed =
            context.Datasets as IFollowedDatasets
            ?? throw new DatasetException(
                $"job '{job.Name}' learns from live data, which agents collect: submit it to a fleet (flame-edge job submit)"
            );
        var description = context.Description ?? throw new DatasetException("the sites have not agreed on their data");
        var maker = new RowMaker(description);
        _site = SharedSite.Of(job, context.Worker.Id.Value, description, (float)context.Training.WeightDecay, context.Time, context.Floor);
        var classes = _site.Classes;
        _events = new SiteEvents(context, classes.Known);
        _messages = new SiteMessages(context, _site, _site.Setup, _events, null, static (_, _) => Task.CompletedTask, KeepAsync)
        {
            WarmUp = 0,
            CorrectAsync = CorrectAsync,
        };
        var learner = new LiveRows(job.Name.Value, maker, _site, context.Time)
        {
            BytesToday = () => _messages.BytesToday,
            AgentOf = worker => SiteNames.AgentOf(context, worker),
        };
        var isRestored = await _memory.RecallAsync(_site, _messages.Own, cancellationToken);
        if (isRestored)
        {
            await _relativeMemory.RecallAsync(_site, cancellationToken);
            learner.Restore(_site.Answered);
            _events.Restored(_site.Batches, _site.Specialists.Select(held => classes.LabelIds[held.Label]));
        }

        foreach (var hash in job.Canoe.Revoked)
        {
            await _messages.RevokeAsync(hash, "the job", cancellationToken);
        }

        await _followed.FollowAsync(_dataset, learner, withPast: !isRestored, cancellationToken);
        (_rows, _past) = (learner, isRestored ? 0 : learner.Count);
        _reports = new(context, _site, learner, _events);
        _savedAt = context.Time.GetTimestamp();
        await _messages.JoinAsync(0, cancellationToken);
    }

    // Receives messages until rows are due.
    private async Task ReceiveAsync(CancellationToken cancellationToken)
    {
        var start = context.Time.GetTimestamp();
        await _messages!.TakeUntilAsync(
            () =>
                _rows!.IsDue || _messages.HasAnswers || _site!.IsReviewDue
                    ? TimeSpan.Zero
                    : s_pollInterval - context.Time.GetElapsedTime(start),
            cancellationToken
        );
        if (_askedAt is not { } asked || context.Time.GetElapsedTime(asked) >= s_pollInterval)
        {
            _askedAt = context.Time.GetTimestamp();
            await _followed!.PassAnswersAsync(_dataset!, cancellationToken); // The first step has set this field and those below.
        }

        if (_rows!.Fault != _fault && (_fault = _rows.Fault) is { } why)
        {
            context.Observer.Say(
                context.Worker.Id,
                $"cannot learn all of dataset '{_dataset!.Id}': {why}. Restore its settings, or submit the job again: it then starts from the stored rows"
            );
        }

        _events!.Know(_site!.Classes.Known);
        _messages.SpreadClasses();
        await AddClassesAsync(cancellationToken);
        _messages.AskForModel();
        ReportLender();
    }

    private async Task LearnAsync(CancellationToken cancellationToken)
    {
        var batch = _rows!.Take();
        if (batch is not null || _messages!.HasAnswers)
        {
            await _messages!.DeliverAsync(_site!.Batches, cancellationToken);
        }

        // Stored rows come in many batches. Specialists are extracted once, after the last batch.
        if (_site!.IsReviewDue && (_past <= 0 || batch is null))
        {
            var verdicts = await context.Compute.RunAsync(1, _site.Review, cancellationToken);
            await ReportAsync(new(Alarm: false, [], verdicts), cancellationToken);
            _reportedAt = null;
        }

        // A packet on the common scale is tested only when a batch is learned, and the next label may be days away.
        if ((batch ?? (_site.HasPacket ? s_nothing : null)) is { } due)
        {
            // Stored rows from before the site joined must not trigger requests.
            _site.IsAsking = _past <= 0;
            _past -= due.Labels.Length;
            await ReportAsync(await context.Compute.RunAsync(1, () => _site.Learn(due), cancellationToken), cancellationToken);
        }

        // A site without labels may never get a batch, so its first turn counts.
        await context.LearnedAsync(cancellationToken);
        _messages.Ask(_site.TakeRequests());
        if (batch is null && (_reportedAt is not { } last || context.Time.GetElapsedTime(last) >= s_reportEvery))
        {
            _reportedAt = context.Time.GetTimestamp();
            _reports!.Report();
        }

        // Save only after learning, because writes wear out flash memory.
        if (_site.Batches != _saved && context.Time.GetElapsedTime(_savedAt) >= s_save)
        {
            await KeepAsync(cancellationToken);
        }
    }

    // The monitor raises alarms only for the dataset's classes, and people can answer only with them.
    private async Task AddClassesAsync(CancellationToken cancellationToken)
    {
        var classes = _rows!.SharesFirstClass ? _rows.Classes : [];
        foreach (var name in classes.Skip(1).Except(_offered, StringComparer.Ordinal))
        {
            if (await _followed!.AddClassAsync(_dataset!, name, cancellationToken) is { } why)
            {
                context.Observer.Say(context.Worker.Id, $"raises no alarm for {name}: {why}");
            }
        }

        _offered = classes;
    }

    // A rename comes first, so that a borrowed specialist has its new name before the old one counts as taken back.
    private async Task CorrectAsync(WorkerId neighbour, LabelCorrections corrections, CancellationToken cancellationToken)
    {
        await _followed!.ChangeClassesAsync(_dataset!, corrections.Changes, cancellationToken); // Messages come after the first step.
        await _followed.PassAnswersAsync(_dataset!, cancellationToken);
        _site!.Withdraw(neighbour.Value, corrections.TakenBack);
    }

    // A decision is saved before it is reported to any other worker.
    private async Task ReportAsync(SiteStep step, CancellationToken cancellationToken)
    {
        var isUnsaved = false;
        _site!.WithRelative(relative => isUnsaved = relative.IsUnsaved);
        if (isUnsaved || step is { Verdicts.Count: > 0 } or { Recalled.Count: > 0 } or { Retired.Count: > 0 })
        {
            await KeepAsync(cancellationToken);
        }

        _messages!.Report(step, _site.Batches - 1);
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        _site!.Answered = _rows?.Learned ?? _site.Answered;
        _site.Forget((int)(context.Time.GetUtcNow().ToUnixTimeSeconds() / (24 * 60 * 60)));
        await _memory.KeepAsync(_site, _messages!.Own, cancellationToken);
        await _relativeMemory.KeepAsync(_site, cancellationToken);
        _saved = _site.Batches;
        _savedAt = context.Time.GetTimestamp();
    }

    // Reports when the model with the largest weight changes.
    private void ReportLender()
    {
        var present = _site!.From;
        if (present == _from)
        {
            return;
        }

        if (_from is { } former && !_site.Lenders.Contains(former))
        {
            _events!.Lending(_site.Batches, former, isUsed: false);
        }

        if (present is not null)
        {
            _events!.Lending(_site.Batches, present, isUsed: true);
        }

        _from = present;
    }

    // The site stores its state first, so that a later run continues from here.
    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await KeepAsync(cancellationToken);
        await _messages!.LeaveAsync(cancellationToken);
    }
}
