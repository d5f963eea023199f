using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Relative;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// A site on live data. It classifies each row at once and learns when labels arrive, even hours later. If its rows change, it borrows the
/// model that a neighbour had under similar conditions. It uses that model as long as labels confirm it.
/// </summary>
/// <remarks>Not thread-safe. It does no network input or output itself.</remarks>
/// <param name="setup">The site's identity and row format.</param>
/// <param name="site">The site that learns.</param>
/// <param name="contest">Compares the network with the relative specialists; null without them.</param>
internal sealed class LiveSite(SiteSetup setup, Site site, NetworkContest? contest = null)
{
    private const double Closer = 0.8;
    private const int RowsOfStep = 16;
    private const int MaxSteps = 20;
    private const int Young = 50;
    private readonly PresentConditions _present = new(setup.RowSize);
    private readonly PastModels _past = new(setup);
    private readonly BorrowedModels _borrowed = new(setup);
    private readonly ModelShares _shares = new(setup.Classes.Count);
    private readonly ModelSearch _search = new();
    private readonly TriedHelpers _tried = new();
    private (PastModel Model, DenseNetwork Network)? _opened;
    private long _learned;

    /// <summary>The number of rows classified so far.</summary>
    public long Rows { get; private set; }

    /// <summary>The neighbours whose models this site has borrowed.</summary>
    public IReadOnlyList<string> Lenders => _borrowed.Helpers;

    /// <summary>Classifies a new row and adds it to the present conditions.</summary>
    public Naming Name(ReadOnlyMemory<float> row, RelativeNaming? relative = null)
    {
        Rows++;
        _present.Add(row.Span);
        return Classify(row, relative);
    }

    /// <summary>Classifies a row without counting it.</summary>
    public Naming Classify(ReadOnlyMemory<float> row, RelativeNaming? relative = null)
    {
        var conditions = _present.Now;
        var lent = conditions is { } now ? _borrowed.Closest(now) : null;
        var own = Shares(site.Predict(row));
        var theirs = lent is null ? null : Shares(lent.Network, row);
        var former = conditions is { } like && PastFor(like) is { } network ? Shares(network, row) : null;

        // An unproven model must not override a class that labels or a specialist support.
        var mayLead = site.Batches < Young && relative is null && !CanName(BestOf(own));
        var (ofOwn, ofTheirs, ofFormer) = _shares.Of(mayLead, theirs is not null, former is not null);
        var all = new float[own.Length];
        for (var label = 0; label < all.Length; label++)
        {
            all[label] = (float)((ofOwn * own[label]) + (ofTheirs * (theirs?[label] ?? 0)) + (ofFormer * (former?[label] ?? 0)));
        }

        var best = BestOf(all);
        var naming = new Naming(
            best,
            all[best],
            (BestOf(own), theirs is null ? -1 : BestOf(theirs), former is null ? -1 : BestOf(former)),
            lent?.Helper
        )
        {
            IsNew = theirs is not null && !site.Knows(BestOf(theirs)),
            From = ofTheirs > ofOwn && ofTheirs > ofFormer ? lent?.Helper : null,
            IsGuess = ofTheirs > 0 ? !_shares.AreProven : !CanName(best),
            BorrowedConfidence = theirs?.Max() ?? 0,
        };
        return relative is null ? naming : RelativeAnswer.Of(naming, all, relative, CanName);
    }

    /// <summary>Learns rows [rows, features] whose labels have come.</summary>
    /// <param name="samples">The rows.</param>
    /// <param name="labels">Their labels.</param>
    /// <param name="named">
    /// For each row, the site's earlier prediction and the row's number. The number is 0 if the site did not see the row arrive.
    /// </param>
    public SiteStep Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, ReadOnlySpan<(Naming Naming, long Row)> named)
    {
        var newest = 0L;
        for (var row = 0; row < labels.Length; row++)
        {
            newest = Math.Max(newest, named[row].Row);

            // A row from before the site started is classified now. That also shows which model is right.
            var (naming, at) = named[row].Row == 0 ? (Classify(samples.Slice(row * setup.RowSize, setup.RowSize)), Rows) : named[row];
            _shares.Judge(labels[row], naming);

            // The rows of one answer are nearly equal, so they count only if they were classified before the answer arrived. Stored
            // labelled rows, which a site learns before it asks, count in their order.
            if (named[row].Row > 0 || !site.IsAsking)
            {
                contest?.Judge(labels[row], naming.ByNetwork, naming.BySpecialists);
            }

            if (naming.Helper is { } helper)
            {
                _borrowed.Judge(helper, naming.By.Borrowed == labels[row], _shares.Trivial, at, Rows);
            }
        }

        var step = site.Learn(samples, labels);

        // If few rows get a label, each one is learned for more steps.
        site.Repeat((int)Math.Min(MaxSteps, (Rows - _learned) / RowsOfStep) - 1);
        _learned = Rows;
        _past.Add(samples.Span, newest, _present, site.Ensemble.Model);
        return step;
    }

    /// <summary>Returns the neighbour to ask for a model, and the request. Returns null if no model is needed.</summary>
    /// <param name="helpers">The present neighbours, best first.</param>
    public (string Helper, ModelWish Wish)? Ask(IReadOnlyList<string> helpers)
    {
        if (_present.Now is not { } now)
        {
            return null;
        }

        var distance = _borrowed.Closest(now)?.Model.Conditions.DistanceTo(now) ?? double.MaxValue;
        return _search.Next(Rows, distance, [.. helpers.Where(helper => !_borrowed.IsBanned(helper, Rows))]) is { } chosen
            ? (chosen, new(now, distance))
            : null;
    }

    /// <summary>Returns the model to lend for a request, or null if this site has none that is clearly closer.</summary>
    public PastModel? Lend(ModelWish wish) =>
        site.MayLendModel
        && _past.Closest(wish.Conditions) is { } model
        && model.Conditions.DistanceTo(wish.Conditions) < wish.Distance * Closer
            ? model with
            {
                Model = model.Model with { LabelIds = [.. setup.LabelIds] },
            }
            : null;

    /// <summary>Handles a neighbour's answer.</summary>
    /// <param name="helper">The neighbour.</param>
    /// <param name="model">The model, or null if the neighbour has none.</param>
    /// <param name="helpers">The number of present neighbours.</param>
    public void Receive(string helper, PastModel? model, int helpers)
    {
        if (model is null)
        {
            _search.Refused(Rows, helpers);
            return;
        }

        _search.Found();
        _borrowed.Add(helper, model);
    }

    /// <summary>Gives neighbours that were of no use another chance after 30 days. To be called once a day or more often.</summary>
    /// <param name="today">The day's number.</param>
    public void Forget(int today)
    {
        foreach (var helper in _tried.Due(site.Tried.Concat(_borrowed.Judged), today))
        {
            site.Forget(helper);
            _borrowed.Forget(helper);
        }
    }

    /// <summary>Forgets a class, and the past and borrowed models, which may have learned it.</summary>
    public void ForgetClass(int label)
    {
        site.ForgetClass(label);
        _past.Clear();
        _borrowed.Clear();
    }

    /// <summary>Removes the models that a neighbour has lent, because they may have learned labels that it has taken back.</summary>
    public void Withdraw(string helper) => _borrowed.Clear(helper);

    /// <summary>Writes the live state, without that of the inner site.</summary>
    public void Write(SnapshotWriter writer)
    {
        writer.Long(Rows);
        writer.Long(_learned);
        foreach (var part in Parts)
        {
            part.Write(writer);
        }
    }

    /// <summary>Replaces the live state with the one that <see cref="Write"/> wrote.</summary>
    public void Read(SnapshotReader reader)
    {
        (Rows, _learned) = (reader.Long(), reader.Long());
        foreach (var part in Parts)
        {
            part.Read(reader);
        }
    }

    private IRemembered[] Parts => [_present, _past, _borrowed, _shares, _search, _tried];

    // Before its first label, a network predicts arbitrary classes. After labels of only one fault, it predicts that fault for every row.
    private bool CanName(int label) => site.Ensemble.Serves(label) || (site.Knows(label) && (label == 0 || site.KnownClasses > 1));

    private static int BestOf(ReadOnlySpan<float> shares) => System.Numerics.Tensors.TensorPrimitives.IndexOfMax(shares);

    private static float[] Shares(float[] logits)
    {
        Logits.Softmax(logits, logits);
        return logits;
    }

    private static float[] Shares(DenseNetwork network, ReadOnlyMemory<float> row)
    {
        var logits = new float[network.ClassCount];
        network.Forward(row, logits);
        return Shares(logits);
    }

    private DenseNetwork? PastFor(Conditions conditions)
    {
        if (_past.Closest(conditions) is not { } closest)
        {
            return null;
        }

        if (!ReferenceEquals(_opened?.Model, closest))
        {
            _opened = (closest, closest.Open());
        }

        return _opened!.Value.Network; // The model was opened above, so this is not null.
    }
}

/// <summary>A live site's request for a neighbour's model.</summary>
/// <param name="Conditions">The site's present conditions.</param>
/// <param name="Distance">The distance from these conditions to the closest model that the site has.</param>
internal sealed record ModelWish(Conditions Conditions, double Distance);
