using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>What a <see cref="LiveSiteRole"/> has opened, and its steps.</summary>
internal sealed class OpenLiveSite : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_reportEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_save = TimeSpan.FromHours(1);
    private static readonly Batch? s_nothing = new(Array.Empty<float>(), Array.Empty<int>());
    private readonly RoleContext _context;
    private readonly SiteMemory _memory;
    private readonly RelativeMemory _relativeMemory;
    private readonly DatasetSpec _dataset;
    private readonly IFollowedDatasets _followed;
    private readonly SharedSite _site;
    private readonly SiteEvents _events;
    private readonly LiveRows _rows;
    private readonly SiteReports _reports;
    private readonly SiteMessages _messages;

    // True once the site has restored its state and receives the dataset's windows.
    private bool _isFollowing;
    private string? _fault;
    private string? _from;
    private long? _reportedAt;
    private int _past;
    private IReadOnlyList<string> _offered = [];
    private long _saved;
    private long _savedAt;
    private long? _askedAt;

    /// <exception cref="TopologyException">The worker has no dataset.</exception>
    /// <exception cref="DatasetException">No agent collects the dataset, or the sites have not agreed on their data.</exception>
    public OpenLiveSite(RoleContext context)
    {
        _context = context;
        _memory = new SiteMemory(context.State, context.Worker.Id);
        _relativeMemory = new RelativeMemory(context.State, context.Worker.Id);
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
        _events = new SiteEvents(context, _site.Classes.Known);
        _rows = new LiveRows(job.Name.Value, maker, _site, context.Time)
        {
            BytesToday = () => BytesToday,
            AgentOf = worker => SiteNames.AgentOf(context, worker),
        };
        _reports = new SiteReports(context, _site, _rows, _events);

        // The messages are read at once, so they come after all that can fail.
        _messages = new SiteMessages(context, _site, _site.Setup, _events, null, static (_, _) => Task.CompletedTask, KeepAsync)
        {
            WarmUp = 0,
            CorrectAsync = CorrectAsync,
        };
    }

    /// <summary>True if the job is over.</summary>
    public bool IsOver => _messages.IsOver;

    private long BytesToday => _messages.BytesToday;

    /// <summary>Restores what the site has stored, follows its dataset, and joins the other workers.</summary>
    public async Task JoinAsync(CancellationToken cancellationToken)
    {
        var isRestored = await _memory.RecallAsync(_site, _messages.Own, cancellationToken);
        if (isRestored)
        {
            await _relativeMemory.RecallAsync(_site, cancellationToken);
            _rows.Restore(_site.Answered);
            _events.Restored(_site.Batches, _site.Specialists.Select(held => _site.Classes.LabelIds[held.Label]));
        }

        foreach (var hash in _context.Job.Canoe.Revoked)
        {
            await _messages.RevokeAsync(hash, "the job", cancellationToken);
        }

        await _followed.FollowAsync(_dataset, _rows, withPast: !isRestored, cancellationToken);
        _isFollowing = true;
        _past = isRestored ? 0 : _rows.Count;
        _savedAt = _context.Time.GetTimestamp();
        await _messages.JoinAsync(0, cancellationToken);
    }

    // Receives messages until rows are due.
    public async Task ReceiveAsync(CancellationToken cancellationToken)
    {
        var start = _context.Time.GetTimestamp();
        await _messages.TakeUntilAsync(
            () =>
                _rows.IsDue || _messages.HasAnswers || _site.IsReviewDue
                    ? TimeSpan.Zero
                    : s_pollInterval - _context.Time.GetElapsedTime(start),
            cancellationToken
        );
        if (_askedAt is not { } asked || _context.Time.GetElapsedTime(asked) >= s_pollInterval)
        {
            _askedAt = _context.Time.GetTimestamp();
            await _followed.PassAnswersAsync(_dataset, cancellationToken);
        }

        if (_rows.Fault != _fault && (_fault = _rows.Fault) is { } why)
        {
            _context.Observer.Say(
                _context.Worker.Id,
                $"cannot learn all of dataset '{_dataset.Id}': {why}. Restore its settings, or submit the job again: it then starts from the stored rows"
            );
        }

        _events.Know(_site.Classes.Known);
        _messages.SpreadClasses();
        await AddClassesAsync(cancellationToken);
        _messages.AskForModel();
        ReportLender();
    }

    public async Task LearnAsync(CancellationToken cancellationToken)
    {
        var batch = _rows.Take();
        if (batch is not null || _messages.HasAnswers)
        {
            await _messages.DeliverAsync(_site.Batches, cancellationToken);
        }

        // Stored rows come in many batches. Specialists are extracted once, after the last batch.
        if (_site.IsReviewDue && (_past <= 0 || batch is null))
        {
            var verdicts = await _context.Compute.RunAsync(1, _site.Review, cancellationToken);
            await ReportAsync(new(Alarm: false, [], verdicts), cancellationToken);
            _reportedAt = null;
        }

        // A packet on the common scale is tested only when a batch is learned, and the next label may be days away.
        if ((batch ?? (_site.HasPacket ? s_nothing : null)) is { } due)
        {
            // Stored rows from before the site joined must not trigger requests.
            _site.IsAsking = _past <= 0;
            _past -= due.Labels.Length;
            await ReportAsync(await _context.Compute.RunAsync(1, () => _site.Learn(due), cancellationToken), cancellationToken);
        }

        // A site without labels may never get a batch, so its first turn counts.
        await _context.LearnedAsync(cancellationToken);
        _messages.Ask(_site.TakeRequests());
        if (batch is null && (_reportedAt is not { } last || _context.Time.GetElapsedTime(last) >= s_reportEvery))
        {
            _reportedAt = _context.Time.GetTimestamp();
            _reports.Report();
        }

        // Save only after learning, because writes wear out flash memory.
        if (_site.Batches != _saved && _context.Time.GetElapsedTime(_savedAt) >= s_save)
        {
            await KeepAsync(cancellationToken);
        }
    }

    // The site stores its state first, so that a later run continues from here.
    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await KeepAsync(cancellationToken);
        await _messages.LeaveAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        // A site that failed to open must not overwrite the state that it could not read.
        if (_isFollowing)
        {
            await _followed.FollowAsync(_dataset, null, withPast: false, CancellationToken.None);
            try
            {
                await KeepAsync(CancellationToken.None);
            }
            catch (StateException)
            {
                // The progress since the last save, up to an hour, is lost.
            }
        }

        await _messages.DisposeAsync();
    }

    // The monitor raises alarms only for the dataset's classes, and people can answer only with them.
    private async Task AddClassesAsync(CancellationToken cancellationToken)
    {
        var classes = _rows.SharesFirstClass ? _rows.Classes : [];
        foreach (var name in classes.Skip(1).Except(_offered, StringComparer.Ordinal))
        {
            if (await _followed.AddClassAsync(_dataset, name, cancellationToken) is { } why)
            {
                _context.Observer.Say(_context.Worker.Id, $"raises no alarm for {name}: {why}");
            }
        }

        _offered = classes;
    }

    // A rename comes first, so that a borrowed specialist has its new name before the old one counts as taken back.
    private async Task CorrectAsync(WorkerId neighbour, LabelCorrections corrections, CancellationToken cancellationToken)
    {
        await _followed.ChangeClassesAsync(_dataset, corrections.Changes, cancellationToken);
        await _followed.PassAnswersAsync(_dataset, cancellationToken);
        _site.Withdraw(neighbour.Value, corrections.TakenBack);
    }

    // A decision is saved before it is reported to any other worker.
    private async Task ReportAsync(SiteStep step, CancellationToken cancellationToken)
    {
        var isUnsaved = false;
        _site.WithRelative(relative => isUnsaved = relative.IsUnsaved);
        if (isUnsaved || step is { Verdicts.Count: > 0 } or { Recalled.Count: > 0 } or { Retired.Count: > 0 })
        {
            await KeepAsync(cancellationToken);
        }

        _messages.Report(step, _site.Batches - 1);
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        _site.Answered = _isFollowing ? _rows.Learned : _site.Answered;
        _site.Forget((int)(_context.Time.GetUtcNow().ToUnixTimeSeconds() / (24 * 60 * 60)));
        await _memory.KeepAsync(_site, _messages.Own, cancellationToken);
        await _relativeMemory.KeepAsync(_site, cancellationToken);
        _saved = _site.Batches;
        _savedAt = _context.Time.GetTimestamp();
    }

    // Reports when the model with the largest weight changes.
    private void ReportLender()
    {
        var present = _site.From;
        if (present == _from)
        {
            return;
        }

        if (_from is { } former && !_site.Lenders.Contains(former))
        {
            _events.Lending(_site.Batches, former, isUsed: false);
        }

        if (present is not null)
        {
            _events.Lending(_site.Batches, present, isUsed: true);
        }

        _from = present;
    }
}
