using FlameEdge.Collaborative.Directory;
using FlameEdge.Waiting;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Tracks a site's pending requests: the helpers that were chosen, what each was asked, and their answers. Only the worker that was asked
/// can answer.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="progressOf">Grows while bytes of a helper's packet arrive.</param>
internal sealed class PendingRequests(TimeProvider time, Func<string, long> progressOf)
{
    private const int MaxOpen = 16;
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_longestTransfer = TimeSpan.FromMinutes(10);
    private readonly List<OpenRequest> _open = [];
    private uint _last;

    /// <summary>The number of the last request. The next request gets this number plus 1.</summary>
    public uint Last
    {
        init => _last = value;
    }

    /// <summary>
    /// True if the same request is unanswered, and was sent less than ten seconds ago or its packet is arriving. This keeps a fast site
    /// from flooding slow helpers, and a slow line from carrying a packet twice.
    /// </summary>
    public bool IsUnderWay(KnowledgeRequest request) =>
        _open.Exists(open =>
            !open.IsComplete
            && IsActive(open)
            && open.Request.WantsModel == request.WantsModel
            && open.Request.Classes.Select(demand => demand.LabelId).SequenceEqual(request.Classes.Select(demand => demand.LabelId))
            && open.Request.Excluded.SequenceEqual(request.Excluded)
            && (!request.IsRelative || open.Request.Classes.SequenceEqual(request.Classes))
        );

    /// <summary>Registers a request and returns it with its number. If too many are open, the oldest is dropped.</summary>
    public KnowledgeRequest Begin(KnowledgeRequest request, long batch)
    {
        if (request.IsRelative)
        {
            // Requests for relative specialists can stay open for months. As in the directory, the newer request for a class replaces the
            // older one.
            _open.ForEach(open => open.Withdraw(request.Classes));
            _open.RemoveAll(static open => open.IsComplete && !open.LacksHelper && open.Parts.TrueForAll(static part => part.IsTaken));
        }

        if (_open.Count >= MaxOpen)
        {
            _open.RemoveAt(0);
            Queues.CountDrop("Canoe requests");
        }

        var numbered = request with { Number = ++_last };
        _open.Add(new OpenRequest(numbered, batch, time.GetTimestamp()));
        return numbered;
    }

    /// <summary>
    /// The requests, or their remaining classes, that no directory has answered. A directory that returns needs them again.
    /// </summary>
    public IReadOnlyList<(KnowledgeRequest Request, long Batch)> Unanswered =>
        [.. _open.Where(open => !open.IsRanked || open.LacksHelper).Select(open => (open.Unhelped, open.Batch))];

    /// <summary>The batch of a request that has been ranked before; null for any other number.</summary>
    public long? RankedIn(uint number) => _open.Find(open => open.Number == number && open.IsRanked)?.Batch;

    /// <summary>The parts of a request; null until it is ranked.</summary>
    public IReadOnlyList<Part>? PartsOf(uint number) => _open.Find(open => open.Number == number && open.IsRanked)?.Parts;

    /// <summary>Forgets a request. Later answers to it are refused.</summary>
    public void Remove(uint number) => _open.RemoveAll(open => open.Number == number);

    /// <summary>True if a request has not been ranked yet.</summary>
    public bool HasUnranked => _open.Exists(static open => !open.IsRanked);

    /// <summary>The helpers that have not answered yet.</summary>
    public IEnumerable<string> Owing =>
        _open
            .SelectMany(static open => open.Parts)
            .Where(static part => !part.IsAnswered)
            .Select(static part => part.Helper)
            .OfType<string>();

    /// <summary>Returns the requests that <paramref name="helper"/> has not answered. A helper that returns needs them again.</summary>
    public IReadOnlyList<(KnowledgeRequest Request, long Batch)> Owed(string helper) =>
        [
            .. _open.SelectMany(open =>
                open.Parts.Where(part => part.Helper == helper && !part.IsAnswered).Select(part => (part.Request, open.Batch))
            ),
        ];

    /// <summary>
    /// Splits a request among the helpers that the directory has named, and returns the parts in order. Returns none if the request is
    /// unknown or already answered.
    /// </summary>
    public IReadOnlyList<Part> Rank(uint number, IReadOnlyList<RankedHelper> helpers)
    {
        if (_open.Find(open => open.Number == number) is not { } open || (open.IsRanked && !open.LacksHelper))
        {
            return [];
        }

        var parts = Split(open.Unhelped, helpers);
        parts.ForEach(part => part.Since = time.GetTimestamp());
        open.Parts = [.. open.Parts.Where(part => part.Helper is not null), .. parts];
        open.Progress = ProgressOf(open);
        return [.. parts.Where(part => part.Helper is not null)];
    }

    /// <summary>Records a helper's answer, which is empty if it cannot help. Returns false if this helper was not asked.</summary>
    public bool Answer(uint number, string helper, ReadOnlyMemory<byte> packet)
    {
        var part = _open.Find(open => open.Number == number)?.Parts.FirstOrDefault(part => part.Helper == helper && !part.IsAnswered);
        if (part is null)
        {
            return false;
        }

        part.Packet = packet;
        part.IsAnswered = true;
        return true;
    }

    /// <summary>True if a helper's answer has come that the site has not taken.</summary>
    public bool HasAnswers =>
        _open.Exists(static open => open.Parts.Exists(static part => part is { IsAnswered: true, IsTaken: false, Helper: not null }));

    /// <summary>
    /// Treats requests for relative specialists as answered without a packet if their helper has not answered within the timeout.
    /// </summary>
    public void GiveUpAfter(TimeSpan patience)
    {
        foreach (var part in _open.SelectMany(static open => open.Parts).Where(static part => part.Request.IsRelative))
        {
            part.IsAnswered |= time.GetElapsedTime(part.Since) >= patience;
        }
    }

    /// <summary>True if a request from <paramref name="batch"/> or earlier is not complete.</summary>
    public bool IsWaiting(long batch) => _open.Exists(open => open.Batch <= batch && !open.IsComplete);

    /// <summary>
    /// Takes the answers to requests from <paramref name="batch"/> or earlier, in the order of the requests. Late answers count too.
    /// </summary>
    public IReadOnlyList<Part> Take(long batch)
    {
        List<Part> taken = [];
        foreach (var open in _open.Where(open => open.Batch <= batch))
        {
            taken.AddRange(open.Parts.Where(part => part.IsAnswered && !part.IsTaken));
            foreach (var part in open.Parts)
            {
                part.IsTaken = part.IsAnswered;
            }
        }

        _open.RemoveAll(open => open.Batch <= batch && !open.LacksHelper && open.IsComplete);
        return taken;
    }

    private bool IsActive(OpenRequest open)
    {
        if (ProgressOf(open) is var progress && progress != open.Progress && time.GetElapsedTime(open.Since) < s_longestTransfer)
        {
            open.Progress = progress;
            open.ActiveAt = time.GetTimestamp();
        }

        return time.GetElapsedTime(open.ActiveAt) < s_repeatAfter;
    }

    private long ProgressOf(OpenRequest open) =>
        open.Parts.Sum(part => part is { IsAnswered: false, Helper: { } from } ? progressOf(from) : 0);

    private static List<Part> Split(KnowledgeRequest request, IReadOnlyList<RankedHelper> helpers)
    {
        if (request.WantsModel)
        {
            return helpers is [var best, ..] ? [new Part(best.Site, request)] : [];
        }

        return
        [
            .. request
                .Classes.GroupBy(demand => helpers.FirstOrDefault(helper => helper.Classes.Contains(demand.LabelId))?.Site)
                .Select(group => new Part(group.Key, request with { Classes = [.. group] }) { IsAnswered = group.Key is null }),
        ];
    }

    private sealed class OpenRequest(KnowledgeRequest request, long batch, long since)
    {
        public uint Number => request.Number;

        public KnowledgeRequest Request => request;

        public long Batch => batch;

        public long Since { get; } = since;

        /// <summary>When the request was sent, or its packet was last seen to arrive.</summary>
        public long ActiveAt { get; set; } = since;

        public long Progress { get; set; }

        public bool IsRanked { get; private set; }

        public List<Part> Parts
        {
            get;
            set
            {
                field = value;
                IsRanked = true;
            }
        } = [];

        /// <summary>The request with only the classes that have no helper yet.</summary>
        public KnowledgeRequest Unhelped =>
            IsRanked && !request.WantsModel
                ? request with
                {
                    Classes = [.. Parts.Where(part => part.Helper is null).SelectMany(part => part.Request.Classes)],
                }
                : request;

        /// <summary>True if a class has no helper. The directory may name one later.</summary>
        public bool LacksHelper => Parts.Exists(part => part.Helper is null);

        public bool IsComplete => IsRanked && Parts.TrueForAll(part => part.IsAnswered);

        /// <summary>Stops waiting for a helper for these classes.</summary>
        public void Withdraw(IReadOnlyList<ClassDemand> classes)
        {
            if (Parts.Find(static part => part.Helper is null) is not { } unhelped)
            {
                return;
            }

            ClassDemand[] rest =
            [
                .. unhelped.Request.Classes.ExceptBy(classes.Select(static one => one.LabelId), static one => one.LabelId),
            ];
            Parts.Remove(unhelped);
            if (rest.Length > 0)
            {
                Parts.Add(new(null, unhelped.Request with { Classes = rest }) { IsAnswered = true, IsTaken = unhelped.IsTaken });
            }
        }
    }
}

/// <summary>The part of a request that goes to one helper. The helper is null if no site can help.</summary>
internal sealed class Part(string? helper, KnowledgeRequest request)
{
    public string? Helper => helper;

    public KnowledgeRequest Request => request;

    /// <summary>The helper's packet; empty if it has none.</summary>
    public ReadOnlyMemory<byte> Packet { get; set; }

    /// <summary>When the helper was asked, as a timestamp.</summary>
    public long Since { get; set; }

    public bool IsAnswered { get; set; }

    public bool IsTaken { get; set; }
}
