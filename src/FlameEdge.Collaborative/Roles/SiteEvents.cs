using System.Globalization;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Reports a worker's events as JSON for the job's event topic and the worker's record, and as lines for the terminal.</summary>
internal sealed class SiteEvents(RoleContext context, IReadOnlyList<string> classes)
{
    // After this many batches, the effect of help is visible, and the site has not yet learned much by itself.
    private const int BatchesWithHelp = 20;

    private readonly Dictionary<ulong, string> _names = classes.ToDictionary(SiteSetup.LabelId, name => name);
    private readonly Dictionary<string, long> _refused = new(StringComparer.Ordinal);
    private readonly string _self = context.Worker.Id.Value;
    private long? _publicScore;

    /// <summary>Gets the helper, the hash and the size of each packet that arrives.</summary>
    public Action<string, string, int>? Listener { get; init; }

    /// <summary>Reports that a live site's needs have changed.</summary>
    public void Waiting(long batch, string agent, string needs) =>
        Publish(Event("waiting", batch) with { Reason = $"{agent} {needs}" }, needs);

    /// <summary>Reports that a live site's rows or specialists have changed.</summary>
    public void Known(long batch, IReadOnlyList<SiteClass> known) => Publish(Event("known", batch) with { Known = known }, null);

    /// <summary>Reports that a live site has received classes that people added at another site.</summary>
    public void Added(long batch, string peer, IReadOnlyList<string> added) =>
        Publish(
            Event("added", batch) with
            {
                Peer = peer,
                Classes = added,
            },
            $"adds {string.Join(", ", added)} to its classes, like {Agent(peer)}"
        );

    /// <summary>Registers the names of classes that were added after the job began.</summary>
    public void Know(IReadOnlyList<string> later)
    {
        foreach (var name in later)
        {
            _names.TryAdd(SiteSetup.LabelId(name), name);
        }
    }

    /// <summary>Reports drift. Consecutive alarms are published once, but the worker's own record has them all.</summary>
    public void Drift(long batch, bool isNews) => Publish(Event("drift", batch), isNews ? "its data changes" : null, isNews);

    public void Request(long batch, uint number, KnowledgeRequest request)
    {
        _publicScore = batch;
        var wantsMore = request.IsRelative && request.Classes.All(static demand => demand.Held > RelativeHelp.HeldOf(0));
        var classes = NamesOf(request);
        Publish(
            Event("request", batch, request.IsRelative) with
            {
                Request = number,
                Classes = Names(request.Classes.Select(demand => demand.LabelId)),
                WholeModel = request.WantsModel ? true : null,
                Reason = wantsMore ? "MoreRows" : null,
                Ahead = request.IsAhead ? true : null,
            },
            request.WantsModel ? "asks for a whole model"
                : wantsMore ? null
                : request.IsAhead ? $"asks ahead for {classes}"
                : $"asks for {classes}"
        );
    }

    /// <summary>Reports that a live site asks a neighbour for the model that the neighbour had under similar conditions.</summary>
    public void Wish(long batch, uint number, string helper) =>
        Publish(Event("request", batch) with { Request = number, Peer = helper, WholeModel = true }, null);

    /// <summary>Reports a live site's answer to a request for a model. 0 bytes means that it has no closer model.</summary>
    public void Lent(long batch, uint number, string target, int bytes, string? content) =>
        Publish(
            Event("sent", batch) with
            {
                Request = number,
                Peer = target,
                Bytes = bytes,
                Content = content,
            },
            bytes == 0 ? null : $"lends {Agent(target)} an earlier model of {bytes} bytes, which it learned from similar data"
        );

    /// <summary>Reports whether a live site uses the models of a neighbour.</summary>
    public void Lending(long batch, string helper, bool isUsed) =>
        Publish(
            Event("verdict", batch) with
            {
                Peer = helper,
                WholeModel = true,
                Accepted = isUsed,
                Reason = isUsed ? null : "NoBetterThanGuessing",
            },
            isUsed
                ? $"uses the model of {Agent(helper)}"
                : $"does not use the models of {Agent(helper)}: they were right no more often than guessing"
        );

    public void Ranking(long batch, KnowledgeRequest request, IReadOnlyList<RankedHelper> helpers) =>
        Publish(
            Event("ranking", batch) with
            {
                Request = request.Number,
                Peer = request.Target,
                Ahead = request.IsAhead ? true : null,
                Helpers = [.. helpers.Select(helper => new Offer(helper.Site, Math.Round(helper.Score, 3), Names(helper.Classes)))],
            },
            request.IsAhead && helpers.Count == 0 ? null : RankingLine(request.Target, helpers)
        );

    public void Sent(long batch, uint number, string target, int bytes, string? content, bool isRelative = false) =>
        Publish(
            Event("sent", batch, isRelative) with
            {
                Request = number,
                Peer = target,
                Bytes = bytes,
                Content = content,
            },
            bytes == 0 ? $"cannot help {Agent(target)}" : $"sends {Agent(target)} {bytes} bytes"
        );

    public void Received(long batch, uint number, string helper, int bytes, string content, bool isRelative = false)
    {
        Listener?.Invoke(helper, content, bytes);
        Publish(Event("received", batch, isRelative) with { Request = number, Peer = helper, Bytes = bytes, Content = content }, null);
    }

    public void Judged(long batch, Verdict verdict, ulong source)
    {
        if (verdict.IsAccepted)
        {
            _publicScore = batch + BatchesWithHelp;
        }

        Publish(
            Event("verdict", batch, verdict.IsRelative) with
            {
                Peer = verdict.Helper,
                Classes = Names([verdict.LabelId]),
                Content = Hex(verdict.Content),
                Source = source == 0 ? null : Hex(source),
                Accepted = verdict.IsAccepted,
                Ahead = verdict.IsAhead ? true : null,
                Reason = verdict.Refusal?.ToString(),
                Gain = Math.Round(verdict.Gain, 4),
            },
            verdict.Refusal switch
            {
                null => $"uses what {Agent(verdict.Helper)} knows of {Name(verdict.LabelId)}",
                Refusal.Untested => $"waits for rows to test what {Agent(verdict.Helper)} sent for {Name(verdict.LabelId)}",
                Refusal.OtherLabels => $"does not use what {Agent(verdict.Helper)} sent for {Name(verdict.LabelId)}: "
                    + "it looks like another class of this site. Check whether the two sites have swapped labels",
                _ => $"does not use what {Agent(verdict.Helper)} sent for {Name(verdict.LabelId)}: {verdict.Refusal}",
            }
        );
    }

    public void Recalled(long batch, IEnumerable<ulong> labels) =>
        Publish(
            Event("recalled", batch) with
            {
                Classes = Names(labels),
            },
            $"brings back {string.Join(", ", Names(labels))} without asking"
        );

    public void Retired(long batch, ulong label, PacketOrigin origin) =>
        Publish(
            Event("retired", batch) with
            {
                Classes = Names([label]),
                Peer = origin.Helper,
                Content = Hex(origin.Content),
            },
            $"has learned {Name(label)} by itself"
        );

    public void Revoked(long batch, ulong source, string by) =>
        Publish(
            Event("revoked", batch) with
            {
                Source = Hex(source),
                Peer = by,
            },
            $"no longer uses what it got from {Hex(source)}, because {Agent(by)} has revoked it"
        );

    /// <summary>
    /// Reports a peer's first refused message, the tenth, the hundredth and so on. A flood of bad messages thus causes no flood of events.
    /// </summary>
    public void Refused(long batch, string peer, string why)
    {
        var count = _refused[peer] = _refused.GetValueOrDefault(peer) + 1;
        if (Math.Log10(count) % 1 == 0)
        {
            Publish(
                Event("refused", batch) with
                {
                    Peer = peer,
                    Reason = why,
                    Count = count,
                },
                $"ignored a message from {Agent(peer)} ({count} so far): {why}"
            );
        }
    }

    /// <summary>Reports that the run has left lockstep, so its decisions may differ from those of a run in memory.</summary>
    public void OutOfStep(long batch, string why) =>
        Publish(Event("outOfStep", batch) with { Reason = why }, $"is not at the same batch as the others: {why}");

    public void Restored(long batch, IEnumerable<ulong> served) =>
        Publish(Event("restored", batch) with { Classes = Names(served) }, $"continues at batch {batch}");

    /// <summary>Marks the end of the warm-up, in the worker's own record only.</summary>
    public void Warm() => Publish(Event("warm", 0), null, isForAll: false);

    /// <summary>
    /// Records a score. To limit traffic, it goes to the broker only when the site asks for help, and after it has used help for a while.
    /// </summary>
    public void Score(long batch, SiteScore score)
    {
        var isForAll = batch >= _publicScore;
        if (isForAll)
        {
            _publicScore = null;
        }

        Publish(Event("score", batch) with { Accuracy = score.Accuracy, Error = score.Error }, null, isForAll);
    }

    /// <summary>Reports the steps that the site has made on stored rows after its last batch, if any.</summary>
    public void Practised(int steps)
    {
        if (steps > 0)
        {
            context.Observer.Say(context.Worker.Id, $"has repeated its stored rows for {steps} steps, because it had not learned a class");
        }
    }

    public void Done(long batch) => Publish(Event("done", batch), $"has processed all {batch} batches of its stream");

    public string NamesOf(KnowledgeRequest request) => string.Join(", ", Names(request.Classes.Select(static demand => demand.LabelId)));

    public static string Hex(ulong hash) => hash.ToString("x16", CultureInfo.InvariantCulture);

    private CanoeEvent Event(string kind, long batch, bool isRelative = false) =>
        new()
        {
            Event = kind,
            Site = _self,
            Batch = batch,
            Relative = isRelative ? true : null,
        };

    // A live site gets no line if there is no helper, because it reports its needs separately.
    private string? RankingLine(string target, IReadOnlyList<RankedHelper> helpers)
    {
        if (helpers.Count > 0)
        {
            return $"{string.Join(", ", helpers.Select(helper => Agent(helper.Site)))} can help {Agent(target)}";
        }

        return context.Job.Canoe.IsLive ? null : $"no site can help {target} yet";
    }

    private string Agent(string worker) => SiteNames.AgentOf(context, worker);

    private string[] Names(IEnumerable<ulong> labels) => [.. labels.Select(Name)];

    private string Name(ulong label) => _names.GetValueOrDefault(label) ?? Hex(label);

    private void Publish(CanoeEvent happened, string? line, bool isForAll = true)
    {
        if (context.Job.Canoe.IsLive)
        {
            happened = happened with { Agent = Agent(_self), PeerAgent = happened.Peer is { } peer ? Agent(peer) : null };
        }

        context.Observer.Happened(context.Worker.Id, new JobEvent(happened.ToJson(), isForAll));
        if (line is not null)
        {
            context.Observer.Say(context.Worker.Id, line);
        }
    }
}
