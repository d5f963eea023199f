using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Asks for the classes that a site has not met, after its last batch.</summary>
/// <remarks>
/// The site announces that it is done only afterwards, so that its helpers and the directory stay. It goes on helping while it waits.
/// </remarks>
/// <param name="keep">Saves the site's state.</param>
internal sealed class AheadBorrowing(
    RoleContext context,
    Site site,
    SiteMessages messages,
    SiteEvents events,
    Func<CancellationToken, Task> keep
)
{
    // Each helper that does not answer costs the job's patience.
    private const int MaxHelpersOfClass = 3;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_reportAfter = TimeSpan.FromSeconds(3);

    /// <summary>Returns when each class has its help, or no helper is left.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        List<KnowledgeRequest> requests = [.. site.RequestsAhead(RequestMessage.MaxWanted)];
        for (var turn = 0; turn < MaxHelpersOfClass; turn++)
        {
            List<KnowledgeRequest> next = [];
            foreach (var request in requests.TakeWhile(_ => site.Ahead.HasRoom))
            {
                var parts = await AskAsync(request, cancellationToken);
                await TakeAsync(parts, cancellationToken);
                next.AddRange(parts.Select(ForNextHelper).Where(static rest => rest.Classes.Count > 0));
            }

            requests = next;
        }
    }

    // A ranking comes when the other sites have ended, which the job waits for anyway. A helper that has left may return in time.
    private async Task<Part[]> AskAsync(KnowledgeRequest request, CancellationToken cancellationToken)
    {
        var pending = messages.Requester.Pending;
        var number = messages.Requester.AskAhead(request, messages.Batch);
        await WaitAsync(
            _ => pending.PartsOf(number) is null && !messages.IsDirectoryGone,
            () => $"the other sites to end, to borrow {events.NamesOf(request)}",
            cancellationToken
        );

        Part[] parts = [.. pending.PartsOf(number)?.Where(static part => part.Helper is not null) ?? []];
        var patience = context.Job.Rounds.Patience;
        await WaitAsync(waited => Owing().Any() && waited < patience, Awaited, cancellationToken);
        if (pending.PartsOf(number) is null)
        {
            Say($"cannot ask for {events.NamesOf(request)}, because the directory is gone");
        }
        else if (Owing().Any())
        {
            Say($"goes on without {Awaited()}, after rounds.patience ({Durations.Text(patience)})");
        }

        pending.Remove(number);
        return parts;

        IEnumerable<string> Owing() => parts.Where(static part => !part.IsAnswered).Select(HelperOf);
        string Awaited() => $"the answer of {string.Join(", ", Owing().Select(helper => SiteNames.AgentOf(context, helper)))}";
    }

    private async Task WaitAsync(Func<TimeSpan, bool> isWaiting, Func<string> awaited, CancellationToken cancellationToken)
    {
        var start = context.Time.GetTimestamp();
        var isReported = false;
        while (context.Time.GetElapsedTime(start) is var waited && isWaiting(waited))
        {
            if (!isReported && waited >= s_reportAfter)
            {
                isReported = true;
                Say($"waits for {awaited()}");
            }

            await messages.TakeAsync(s_pollInterval, cancellationToken);
        }
    }

    // The site has room for few patches, so those with the most classes come first. A decision is saved before it is reported.
    private async Task TakeAsync(Part[] parts, CancellationToken cancellationToken)
    {
        List<Verdict> verdicts = [];
        var answered = parts.Where(static part => !part.Packet.IsEmpty).OrderByDescending(static part => part.Request.Classes.Count);
        foreach (var part in answered.TakeWhile(_ => site.Ahead.HasRoom))
        {
            var asked = part.Request.Classes.Select(static demand => demand.LabelId);
            try
            {
                verdicts.AddRange(
                    await context.Compute.RunAsync(1, () => site.Ahead.Take(part.Packet.Span, HelperOf(part), asked), cancellationToken)
                );
            }
            catch (PayloadException error)
            {
                events.Refused(messages.Batch, HelperOf(part), error.Message);
            }
        }

        if (verdicts.Exists(static verdict => verdict.IsAccepted))
        {
            await keep(cancellationToken);
        }

        // These verdicts do not count for trust. Otherwise the site that asks first would change the ranking of the others.
        foreach (var verdict in verdicts)
        {
            var used = site.Ahead.Specialists.FirstOrDefault(one => site.Setup.LabelIds[one.Stage.Label] == verdict.LabelId);
            events.Judged(messages.Batch, verdict with { IsAhead = true }, used?.Stage.Origin.ModelHash ?? 0);
        }
    }

    private KnowledgeRequest ForNextHelper(Part part) =>
        part.Request with
        {
            Classes =
            [
                .. part.Request.Classes.IntersectBy(site.Ahead.Wanted.Select(label => site.Setup.LabelIds[label]), static demand =>
                    demand.LabelId
                ),
            ],
            Excluded = [.. part.Request.Excluded, HelperOf(part)],
        };

    private static string HelperOf(Part part) => part.Helper!; // AskAsync returns only parts with a helper.

    private void Say(string line) => context.Observer.Say(context.Worker.Id, line);
}
