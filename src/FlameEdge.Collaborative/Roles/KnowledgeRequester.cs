using FlameEdge.Channels;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Gets help for a site. It asks for a ranking, fetches packets from the chosen helpers, delivers them to the site and reports the
/// verdicts.
/// </summary>
/// <param name="context">The job and the worker.</param>
/// <param name="site">The site that needs help.</param>
/// <param name="labelIds">Its classes or regions, in their order.</param>
/// <param name="events">Reports each step.</param>
/// <param name="outbox">Sends the messages.</param>
/// <param name="requests">The channel to the directory; null if the site ranks helpers itself.</param>
/// <param name="packets">The channel to helpers.</param>
/// <param name="own">The site's own ranking; null if a directory ranks.</param>
/// <param name="held">The requests that wait for the site's own ranking; null if a directory ranks.</param>
internal sealed class KnowledgeRequester(
    RoleContext context,
    ISite site,
    IReadOnlyList<ulong> labelIds,
    SiteEvents events,
    SiteSender outbox,
    IChannel? requests,
    IChannel packets,
    HelperDirectory? own,
    HeldRequests? held
)
{
    private const int MaxPacketBytes = 16 << 20;
    private const int QuietBatches = 20;
    private long _alarmed = long.MinValue / 2;
    private long? _endedAt;

    /// <summary>
    /// The pending requests. Their numbers include the worker's incarnation, so that an answer to an earlier run matches none.
    /// </summary>
    public PendingRequests Pending { get; } =
        new(context.Time, helper => (packets as ISlowChannel)?.ProgressOf(new(helper)) ?? 0)
        {
            Last = (uint)(packets.Endpoint.Incarnation & 0xFFFF) << 16,
        };

    private bool IsFree => context.Job.Canoe.Lockstep is null;

    /// <summary>Reports the result of a batch, and sends its requests.</summary>
    public void Report(SiteStep step, long batch)
    {
        if (step.Alarm && batch >= 0)
        {
            events.Drift(batch, isNews: batch - _alarmed > QuietBatches);
            _alarmed = batch;
        }

        foreach (var verdict in step.Verdicts)
        {
            Judge(verdict, batch);
        }

        foreach (var stage in step.Retired)
        {
            events.Retired(batch, labelIds[stage.Label], stage.Origin);
        }

        if (step.Recalled.Count > 0)
        {
            events.Recalled(batch, step.Recalled.Select(label => labelIds[label]));
        }

        Ask(step.Requests, batch);
    }

    /// <summary>Sends a request after the site's last batch, and returns its number. The caller takes the answers.</summary>
    public uint AskAhead(KnowledgeRequest request, long batch)
    {
        _endedAt = batch;
        var numbered = Pending.Begin(request, HeldRequests.AfterAll);
        Ask(numbered, HeldRequests.AfterAll);
        return numbered.Number;
    }

    /// <summary>Sends the request to the helpers that a directory has named.</summary>
    public void Pull(uint number, IReadOnlyList<RankedHelper> helpers, long batch)
    {
        if (HelpWait.IsUsedBy(context.Job) && Pending.RankedIn(number) is { } asked)
        {
            helpers = StillUseful(helpers, batch - asked);
        }

        foreach (var part in Pending.Rank(number, helpers))
        {
            // Rank returns only parts with a helper, so the helper is not null.
            outbox.Send(packets, new WorkerId(part.Helper!), MessageKind.Pull, RequestMessage.Write(part.Request), batch);
        }
    }

    /// <summary>Stores a record at a site that ranks helpers itself. The record may answer an open request.</summary>
    public void Publish(SiteRecord record, long batch)
    {
        foreach (var (request, helper) in own!.Publish(record)) // Only a site with its own ranking handles records, so this is not null.
        {
            events.Ranking(batch, request, [helper]);
            Pull(request.Number, [helper], batch - 1);
        }
    }

    /// <summary>Ranks the helpers for the held requests that are ready, at a site that ranks helpers itself.</summary>
    public void RankReady()
    {
        foreach (var (request, batch) in held?.TakeReady() ?? [])
        {
            var helpers = own!.Ask(request); // Only a site with its own ranking holds requests.
            events.Ranking(_endedAt ?? batch, request, helpers);
            Pull(request.Number, helpers, batch);
        }
    }

    /// <summary>Asks other helpers for what a helper that has left still owes.</summary>
    public void Replace(WorkerId helper)
    {
        foreach (var (request, batch) in _endedAt is null ? Pending.Owed(helper.Value) : [])
        {
            Ask([request with { Excluded = [.. request.Excluded, helper.Value] }], batch);
        }
    }

    /// <summary>Handles a helper's answer.</summary>
    /// <exception cref="PayloadException">The message is invalid, or answers no request.</exception>
    public void Receive(WorkerId helper, Message message, long batch)
    {
        var reader = new WireReader(message.Head.Span, "packet's head");
        var number = reader.Int();
        reader.End();
        if (message.Body.Length > MaxPacketBytes)
        {
            throw reader.Fault($"{message.Body.Length} bytes are more than {MaxPacketBytes}");
        }

        var packet = System.Buffers.BuffersExtensions.ToArray(message.Body);
        if (!Pending.Answer(number, helper.Value, packet))
        {
            throw reader.Fault("it does not match any open request to this helper");
        }

        if (packet.Length > 0)
        {
            CrashPoint.Reach("packet-received");
            var isRelative = site is SharedSite live && live.IsRelative(packet);
            events.Received(batch, number, helper.Value, packet.Length, SiteEvents.Hex(PacketWriter.ContentHash(packet)), isRelative);
        }
    }

    /// <summary>Delivers to the site the answers to requests from batch <paramref name="due"/> or earlier.</summary>
    public void Deliver(long due, long batch)
    {
        foreach (var part in Pending.Take(due))
        {
            Deliver(part, batch);
        }
    }

    // The site has waited in vain, and has learned alone since. Help for a class that it knows by now does harm, and displaces other help.
    private RankedHelper[] StillUseful(IReadOnlyList<RankedHelper> late, long batchesSince)
    {
        var rules = CanoeTerms.DirectoryOf(context.Job.Canoe);
        var known = site.Record().Classes.Where(rules.IsEnough).Select(static one => one.LabelId).ToList();
        return batchesSince < CanoeTerms.SettingsOf(context.Job.Canoe).AloneBatches
            ? [.. late.Select(helper => helper with { Classes = [.. helper.Classes.Except(known)] })]
            : [];
    }

    // Outside lockstep, a request is skipped while an equal one is pending.
    private void Ask(IReadOnlyList<KnowledgeRequest> wanted, long batch)
    {
        foreach (var request in Single(wanted).Where(request => !IsFree || !Pending.IsUnderWay(request)))
        {
            Ask(Pending.Begin(request, batch), batch);
        }
    }

    // A stored stream has bad packets for one class each, so its requests are split by class.
    private IEnumerable<KnowledgeRequest> Single(IReadOnlyList<KnowledgeRequest> wanted) =>
        context.Job.Canoe.Offers is null
            ? wanted
            : wanted.SelectMany(request =>
                request.WantsModel ? [request] : request.Classes.Select(demand => request with { Classes = [demand] })
            );

    private void Ask(KnowledgeRequest request, long batch)
    {
        events.Request(_endedAt ?? batch, request.Number, request);
        if (own is null)
        {
            foreach (var peer in requests!.Peers) // A site that does not rank helpers itself has a directory.
            {
                outbox.Send(requests, peer.Worker, MessageKind.Request, RequestMessage.Write(request), batch);
            }
        }
        else
        {
            held?.Add(request, batch);
            RankReady();
        }
    }

    private void Deliver(Part part, long batch)
    {
        if (part is { Request.IsRelative: true, Helper: { } asked } && site is SharedSite live)
        {
            live.NoteAnswer(part.Request, asked);
        }

        if (part.Helper is not { } helper || part.Packet.IsEmpty)
        {
            foreach (var demand in part.Request.Classes)
            {
                site.Decline(demand.LabelId);
            }

            return;
        }

        // The request was repeated because the first answer was slow. One answer is enough.
        if (
            IsFree
            && !part.Request.WantsModel
            && part.Request.Classes.All(demand =>
                demand.Held == 0 && site.Specialists.Any(used => labelIds[used.Label] == demand.LabelId && used.Origin.Helper == helper)
            )
        )
        {
            return;
        }

        try
        {
            site.Deliver(part.Packet.Span, helper);
        }
        catch (PayloadException error)
        {
            events.Refused(batch, helper, error.Message);
            foreach (var demand in part.Request.Classes)
            {
                site.Pass(demand.LabelId, helper);
                Judge(
                    new Verdict(site.Name, helper, demand.LabelId, PacketWriter.ContentHash(part.Packet.Span), Refusal.Unreadable, 0),
                    batch
                );
            }
        }
    }

    private void Judge(Verdict verdict, long batch)
    {
        events.Judged(
            batch,
            verdict,
            site.Specialists.Select(used => used.Origin).FirstOrDefault(origin => origin.Content == verdict.Content)?.ModelHash ?? 0
        );
        own?.Take(verdict);
        foreach (var peer in requests?.Peers ?? [])
        {
            // The loop runs only if this channel exists.
            outbox.Send(requests!, peer.Worker, MessageKind.Judgement, JudgementMessage.Write(verdict), batch);
        }
    }
}
