using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// A Canoe site on telemetry: names every window, learns those whose label comes, borrows what it lacks and lends what it has, until the job is stopped. Steps:
/// <c>open &gt;&gt; (hear &gt;&gt; learn)* &gt;&gt; leave</c>.
/// </summary>
internal sealed class LiveSiteRole(RoleContext context) : IRole
{
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Save = TimeSpan.FromHours(1);
    private static readonly Batch? s_nothing = new(Array.Empty<float>(), Array.Empty<int>());
    private readonly SiteMemory memory = new(context.State, context.Worker.Id);
    private readonly RelativeMemory relativeMemory = new(context.State, context.Worker.Id);
    private DatasetSpec? dataset;
    private IFollowedDatasets? followed;
    private SharedSite? site;
    private LiveRows? rows;
    private SiteEvents? story;
    private SiteMessages? mail;
    private string? fault;
    private string? from;
    private SiteReports? reports;
    private long? reportedAt;
    private int past;
    private int offeredClasses = 1;
    private long saved;
    private long savedAt;
    private long? askedAt;

    /// <inheritdoc/>
    public Step Compose() =>
        new Tasklet("open", OpenAsync) >> Loop.Until(() => mail!.IsOver, new Tasklet("hear", HearAsync) >> new Tasklet("learn", LearnAsync)) >> new Tasklet("leave", LeaveAsync);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (rows is not null)
        {
            await followed!.FollowAsync(dataset!, null, withPast: false, CancellationToken.None); // Both are there before it.
        }

        // One that did not open would write over what it could not read.
        if (rows is not null)
        {
            try
            {
                await KeepAsync(CancellationToken.None);
            }
            catch (StateException)
            {
                // What is there since the last hour is lost.
            }
        }

        await (mail?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        var job = context.Job;
        dataset = context.Worker.Dataset is { } id ? job.Datasets[id] : throw new TopologyException($"{context.Worker.Id} has no dataset: set isDataConsumer on role '{context.Worker.Role}'");
        followed = context.Followed ?? throw new DatasetException($"job '{job.Name}' learns from live data, which agents collect: submit it to a fleet (flame-edge job submit)");
        var description = context.Description ?? throw new DatasetException("the sites have not agreed on their data");
        var maker = new RowMaker(description);
        site = SharedSite.Of(job, context.Worker.Id.Value, description, (float)context.Training.WeightDecay, context.Time);
        var classes = site.Classes;
        story = new SiteEvents(context, classes.Known);
        mail = new SiteMessages(context, site, site.Setup, story, null, static (_, _) => Task.CompletedTask, KeepAsync) { WarmUp = 0 };
        var learner = new LiveRows(job.Name.Value, maker, site, context.Time)
        {
            BytesToday = () => mail.BytesToday,
            NameOf = NameOf,
            AgentOf = worker => SiteNames.AgentOf(context, worker),
        };
        var isRestored = await memory.RecallAsync(site, mail.Own, cancellationToken);
        if (isRestored)
        {
            await relativeMemory.RecallAsync(site, cancellationToken);
            learner.Restore(site.Answered);
            story.Restored(site.Batches, site.Specialists.Select(held => classes.LabelIds[held.Label]));
        }

        foreach (var hash in job.Canoe.Revoked)
        {
            await mail.RevokeAsync(hash, "the job", cancellationToken);
        }

        await followed.FollowAsync(dataset, learner, withPast: !isRestored, cancellationToken);
        (rows, past) = (learner, isRestored ? 0 : learner.Count);
        reports = new(context, site, learner, story);
        savedAt = context.Time.GetTimestamp();
        await mail.JoinAsync(0, cancellationToken);
    }

    // Takes what others send until rows are due.
    private async Task HearAsync(CancellationToken cancellationToken)
    {
        var start = context.Time.GetTimestamp();
        await mail!.TakeUntilAsync(
            () => rows!.IsDue || mail.HasAnswers || site!.IsReviewDue ? TimeSpan.Zero : Look - context.Time.GetElapsedTime(start),
            cancellationToken);
        if (askedAt is not { } asked || context.Time.GetElapsedTime(asked) >= Look)
        {
            askedAt = context.Time.GetTimestamp();
            await followed!.TellAnswersAsync(dataset!, cancellationToken); // Open since the first step, as all below.
        }

        if (rows!.Fault != fault && (fault = rows.Fault) is { } why)
        {
            context.Observer.Say(context.Worker.Id, $"cannot learn all of dataset '{dataset!.Id}': {why}. Restore its settings, or submit the job again: it then starts from the stored rows");
        }

        story!.Know(site!.Classes.Known);
        mail.SpreadClasses();
        await AddClassesAsync(cancellationToken);
        mail.AskForModel();
        TellLender();
    }

    private async Task LearnAsync(CancellationToken cancellationToken)
    {
        var batch = rows!.Take();
        if (batch is not null || mail!.HasAnswers)
        {
            await mail!.DeliverAsync(site!.Batches, cancellationToken);
        }

        // Stored rows come in many batches. Specialists are cut once, after the last of them.
        if (site!.IsReviewDue && (past <= 0 || batch is null))
        {
            var verdicts = await context.Compute.RunAsync(1, site.Review, cancellationToken);
            await ReportAsync(new(Alarm: false, [], verdicts), cancellationToken);
            reportedAt = null;
        }

        // A packet on the common scale is looked at when a batch is learned, and the next label may be days away.
        if ((batch ?? (site.HasPacket ? s_nothing : null)) is { } due)
        {
            // What it knew before it met the others is no reason to ask them.
            site.IsAsking = past <= 0;
            past -= due.Labels.Length;
            await ReportAsync(await context.Compute.RunAsync(1, () => site.Learn(due), cancellationToken), cancellationToken);
        }

        mail.Ask(site.TakeRequests());
        if (batch is null && (reportedAt is not { } last || context.Time.GetElapsedTime(last) >= ReportEvery))
        {
            reportedAt = context.Time.GetTimestamp();
            reports!.Report();
        }

        // Nothing learned, nothing to lose: flash wears out.
        if (site.Batches != saved && context.Time.GetElapsedTime(savedAt) >= Save)
        {
            await KeepAsync(cancellationToken);
        }
    }

    // The monitor raises alarms only for the dataset's classes, and people can answer only with them.
    private async Task AddClassesAsync(CancellationToken cancellationToken)
    {
        foreach (var name in rows!.SharesFirstClass ? rows.Classes.Skip(offeredClasses) : [])
        {
            if (await followed!.AddClassAsync(dataset!, name, cancellationToken) is { } why)
            {
                context.Observer.Say(context.Worker.Id, $"raises no alarm for {name}: {why}");
            }

            offeredClasses++;
        }
    }

    // A decision is durable before any other worker hears of it.
    private async Task ReportAsync(SiteStep step, CancellationToken cancellationToken)
    {
        var isUnsaved = false;
        site!.WithRelative(relative => isUnsaved = relative.IsUnsaved);
        if (isUnsaved || step is { Verdicts.Count: > 0 } or { Recalled.Count: > 0 } or { Retired.Count: > 0 })
        {
            await KeepAsync(cancellationToken);
        }

        mail!.Tell(step, site.Batches - 1);
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        site!.Answered = rows?.Learned ?? site.Answered;
        site.Forget((int)(context.Time.GetUtcNow().ToUnixTimeSeconds() / (24 * 60 * 60)));
        await memory.KeepAsync(site, mail!.Own, cancellationToken);
        await relativeMemory.KeepAsync(site, cancellationToken);
        saved = site.Batches;
savedAt = context.Time.GetTimestamp();
    }

    private string NameOf(string worker) => (context.LatestPlan?.Invoke() ?? context.Plan).Find(new WorkerId(worker))?.Dataset?.Value ?? worker;

    // Whose model counts most is news when it changes.
    private void TellLender()
    {
        var present = site!.From;
        if (present == from)
        {
            return;
        }

        if (from is { } former && !site.Lenders.Contains(former))
        {
            story!.Lending(site.Batches, former, isUsed: false);
        }

        if (present is not null)
        {
            story!.Lending(site.Batches, present, isUsed: true);
        }

        from = present;
    }

    // The site stores its state first, so that a later run continues from here.
    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await KeepAsync(cancellationToken);
        await mail!.LeaveAsync(cancellationToken);
    }
}
