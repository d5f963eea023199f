using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Relative;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// A live site that its job and the telemetry use concurrently. It classifies windows on arrival, and learns them when their labels arrive.
/// Thread-safe.
/// </summary>
/// <param name="setup">The site's identity and row format.</param>
/// <param name="site">The site that learns. No other code may use it.</param>
/// <param name="relative">Its relative specialists; null for a job without them.</param>
internal sealed class SharedSite(SiteSetup setup, Site site, RelativeSpecialists? relative = null) : ISite
{
    private readonly Lock _gate = new();
    private readonly ISite _inner = site;
    private readonly LiveSite _live = new(setup, site, relative?.Contest);
    private readonly NamedRows _named = new();
    private readonly RelativeRequests? _requests = relative is null ? null : new(setup, site, relative);
    private (long Of, long Right, long Alone) _judged;
    private bool _hasPacket;

    /// <summary>Creates a site of a live job.</summary>
    /// <param name="name">The name of the worker.</param>
    /// <param name="description">The classes and features that the sites agreed on.</param>
    /// <param name="weightDecay">Pulls the network's parameters towards zero.</param>
    public static SharedSite Of(
        JobSpec job,
        string name,
        DataDescription description,
        float weightDecay,
        TimeProvider time,
        RowFloor floor = default
    )
    {
        var classes = new LiveClasses(description.Classes);
        var setup = new SiteSetup
        {
            Name = name,
            Classes = classes.All,
            LabelIds = classes.LabelIds,
            SampleShape = [description.Width],
            Inputs = job.Canoe.Inputs ?? job.Name.Value,
            Seed = Seeds.Derive(job.Seed, name, 0),
            Floor = floor,
        };
        var hidden = job.Model!.Hidden; // Reading the job has checked that it has a model.
        var settings = CanoeTerms.SettingsOf(job.Canoe);
        var network = DenseNetwork.Drawn(job.Seed, [description.Width, .. hidden, classes.All.Count], weightDecay: weightDecay);
        var relative = CanoeTerms.IsRelative(job.Canoe) ? new RelativeSpecialists(setup, new(hidden, settings.Extraction), time) : null;
        return new(setup, new Site(setup, network, settings, time), relative) { Classes = classes, Collaborates = settings.Collaborates };
    }

    /// <summary>The site's identity and row format.</summary>
    public SiteSetup Setup => setup;

    /// <summary>False for a site that asks no neighbour for classes.</summary>
    public bool Collaborates { get; init; } = true;

    /// <summary>True if a packet on the common scale waits for the next batch.</summary>
    public bool HasPacket => Locked(() => _hasPacket);

    /// <summary>True if the relative specialists need a <see cref="Review"/>.</summary>
    public bool IsReviewDue => Locked(() => relative?.IsDue == true);

    /// <inheritdoc/>
    public string Name => setup.Name;

    /// <inheritdoc/>
    public long Batches => Locked(() => _inner.Batches);

    /// <inheritdoc/>
    public bool IsAsking
    {
        set => Locked(() => _inner.IsAsking = value);
    }

    /// <inheritdoc/>
    public IEnumerable<(int Label, PacketOrigin Origin)> Specialists =>
        Locked(() => _inner.Specialists.Concat(relative?.Borrowed ?? []).ToList());

    /// <inheritdoc/>
    public IReadOnlyCollection<ulong> Revoked => Locked(() => _inner.Revoked.ToList());

    /// <summary>
    /// The number of rows whose label arrived after their prediction, and how many were predicted correctly with and without help.
    /// </summary>
    public (long Of, long Right, long Alone) Judged => Locked(() => _judged);

    /// <summary>The neighbours whose models this site has borrowed.</summary>
    public IReadOnlyList<string> Lenders => Locked(() => _live.Lenders);

    /// <summary>The neighbour whose model counted most for the last row; null for its own.</summary>
    public string? From { get; private set; }

    /// <summary>The site's classes, including those that people add. They are saved in the site's snapshot.</summary>
    public LiveClasses Classes { get; init; } = new(setup.Classes, hasSpare: false);

    /// <summary>The number of the last answer learned for each class. It is saved in the site's snapshot.</summary>
    public IReadOnlyDictionary<string, int> Answered { get; set; } = new Dictionary<string, int>(StringComparer.Ordinal);

    /// <summary>Classifies a new row and keeps the prediction until its label arrives.</summary>
    /// <param name="row">The row on the common scale.</param>
    /// <param name="measured">The same row as it was measured, with its device.</param>
    public Naming See(float[] row, DeviceRow? measured = null) =>
        Locked(() =>
        {
            if (measured?.Device is { } device)
            {
                relative?.Meet(device);
            }

            var naming = _live.Name(row, NameRelative(measured));
            _named.Add(row, naming, _live.Rows);
            From = naming.KnownFrom is null ? naming.From : null;
            return naming;
        });

    /// <summary>Classifies a row without counting it.</summary>
    public Naming Classify(float[] row, DeviceRow? measured = null) => Locked(() => _live.Classify(row, NameRelative(measured)));

    /// <summary>Runs an action on the relative specialists under the lock. Does nothing in a job without them.</summary>
    public void WithRelative(Action<RelativeSpecialists> work)
    {
        if (relative is not null)
        {
            Locked(() => work(relative));
        }
    }

    /// <summary>Runs a correction, or a question about one, under the lock.</summary>
    public T WithCorrections<T>(Func<SiteCorrections, T> work) => Locked(() => work(new(Classes, site, _live, relative)));

    /// <inheritdoc cref="RelativeSpecialists.Withdraw"/>
    public void Withdraw(string helper, IReadOnlyDictionary<string, uint> takenBack)
    {
        lock (_gate)
        {
            relative?.Withdraw(helper, takenBack);
            _live.Withdraw(helper);
        }
    }

    /// <summary>Updates the relative specialists, and returns the verdicts on borrowed ones.</summary>
    public IReadOnlyList<Verdict> Review() => Locked(() => relative?.Review() ?? []);

    /// <summary>Returns the site's needs; see <see cref="SiteNeeds.All"/>.</summary>
    public IReadOnlyList<string> Needs(double leastCount) =>
        Locked(() => new SiteNeeds(Classes.Known, site, relative, Collaborates).All(leastCount));

    /// <summary>Returns the site's status for each class; see <see cref="SiteNeeds.Known"/>.</summary>
    public IReadOnlyList<SiteClass> Known(double leastCount, Func<string, string> agentOf) =>
        Locked(() => new SiteNeeds(Classes.Known, site, relative, Collaborates).Known(leastCount, agentOf));

    /// <summary>The requests for relative specialists that are due.</summary>
    public IReadOnlyList<KnowledgeRequest> TakeRequests() =>
        Locked(() => Collaborates ? _requests?.TakeDue(Classes.Known.Count) ?? [] : []);

    /// <summary>Records that a helper has answered a request for relative specialists, with or without one.</summary>
    public void NoteAnswer(KnowledgeRequest request, string helper) => Locked(() => _requests?.NoteAnswer(request, helper));

    /// <summary>True if the bytes claim to be a packet of relative specialists.</summary>
    public bool IsRelative(ReadOnlySpan<byte> packet) => relative?.Packets.IsRelative(packet) == true;

    /// <summary>Returns the neighbour to ask for a model, and the request. Returns null if no model is needed.</summary>
    public (string Helper, ModelWish Wish)? Ask(IReadOnlyList<string> helpers) => Locked(() => _live.Ask(helpers));

    /// <summary>Returns the model to lend for a request, or null if this site has none that is clearly closer.</summary>
    public PastModel? Lend(ModelWish wish) => Locked(() => _live.Lend(wish));

    /// <summary>Handles a neighbour's answer, with or without a model.</summary>
    public void Receive(string helper, PastModel? model, int helpers) => Locked(() => _live.Receive(helper, model, helpers));

    /// <summary>Gives neighbours that were of no use another chance after a while.</summary>
    /// <param name="today">The day's number.</param>
    public void Forget(int today) => Locked(() => _live.Forget(today));

    /// <inheritdoc/>
    public SiteStep Learn(Batch batch) =>
        Locked(() =>
        {
            var known = new (Naming Naming, long Row)[batch.Labels.Length];
            for (var row = 0; row < known.Length; row++)
            {
                known[row] = _named.Take(batch.Samples.Span.Slice(row * setup.RowSize, setup.RowSize));
                if (known[row].Row > 0)
                {
                    var label = batch.Labels.Span[row];
                    var naming = known[row].Naming;
                    _judged = (
                        _judged.Of + 1,
                        _judged.Right + (naming.Class == label ? 1 : 0),
                        _judged.Alone + (naming.Alone == label ? 1 : 0)
                    );
                }
            }

            _hasPacket = false;
            var step = _live.Learn(batch.Samples, batch.Labels.Span, known);
            return _requests is null ? step : step with { Requests = _requests.Widen(step.Requests) };
        });

    /// <inheritdoc/>
    public SiteScore Score(TestRows rows) => Locked(() => _inner.Score(rows));

    /// <inheritdoc/>
    public SiteRecord Record() =>
        Locked(() =>
        {
            var record = _inner.Record();
            if (relative?.HasOwn != true)
            {
                return record;
            }

            // Leave out classes whose specialist is not ready. A neighbour that asked for one would get nothing, and then wait a minute.
            var ready = record.Classes.Where(known =>
                !relative.Waits(Array.IndexOf(setup.LabelIds, known.LabelId)) && !LooksUsual(known.LabelId)
            );
            return record with { HasRelative = true, Classes = [.. ready] };
        });

    /// <inheritdoc/>
    public byte[]? Help(KnowledgeRequest request) => Locked(() => request.IsRelative ? HelpRelative(request) : _inner.Help(request));

    /// <inheritdoc/>
    public void Deliver(ReadOnlySpan<byte> packet, string helper)
    {
        lock (_gate)
        {
            if (IsRelative(packet))
            {
                relative!.Deliver(packet, helper, _inner.Revoked); // IsRelative is true only if there are relative specialists.
                return;
            }

            _inner.Deliver(packet, helper);
            _hasPacket = true;
        }
    }

    /// <inheritdoc/>
    public void Decline(ulong labelId) => Locked(() => _inner.Decline(labelId));

    /// <inheritdoc/>
    public void Pass(ulong labelId, string helper) => Locked(() => _inner.Pass(labelId, helper));

    /// <inheritdoc/>
    public bool Descends(ulong modelHash, string helper) =>
        Locked(() =>
            _inner.Descends(modelHash, helper)
            || relative?.Borrowed.Any(held => held.Origin.ModelHash == modelHash && held.Origin.Helper == helper) == true
        );

    /// <inheritdoc/>
    public void Revoke(ulong modelHash) =>
        Locked(() =>
        {
            _inner.Revoke(modelHash);
            relative?.Revoke(modelHash);
        });

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) =>
        Locked(() =>
        {
            // Recent predictions are not saved. After a restart, the labels of these rows are learned but rate no earlier prediction.
            writer.Long(_judged.Of);
            writer.Long(_judged.Right);
            writer.Long(_judged.Alone);
            writer.Items([.. Answered], answer =>
            {
                writer.Text(answer.Key);
                writer.Whole(answer.Value);
            });
            Classes.Write(writer);
            _live.Write(writer);
            _inner.Write(writer);
        });

    /// <inheritdoc/>
    public void Read(SnapshotReader reader) =>
        Locked(() =>
        {
            _judged = (reader.Long(), reader.Long(), reader.Long());
            Answered = reader.Items(() => (reader.Text(), reader.Whole())).ToDictionary(StringComparer.Ordinal);
            Classes.Read(reader);
            _live.Read(reader);
            _inner.Read(reader);
        });

    private bool LooksUsual(ulong labelId) => relative?.LooksUsual(Array.IndexOf(setup.LabelIds, labelId)) == true;

    private RelativeNaming? NameRelative(DeviceRow? measured) => measured is null ? null : relative?.Name(measured.Device, measured.Values);

    // A packet on the common scale is of use only to a site with local labels.
    private byte[]? HelpRelative(KnowledgeRequest request)
    {
        ClassDemand[] labelled = [.. request.Classes.Where(demand => demand.Held == 0 && !LooksUsual(demand.LabelId))];
        return relative?.Help(request, _inner.Revoked) ?? (labelled.Length == 0 ? null : _inner.Help(request with { Classes = labelled }));
    }

    private void Locked(Action work)
    {
        lock (_gate)
        {
            work();
        }
    }

    private T Locked<T>(Func<T> work)
    {
        lock (_gate)
        {
            return work();
        }
    }
}
