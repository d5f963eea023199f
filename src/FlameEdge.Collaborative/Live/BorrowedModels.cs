using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Models that neighbours have lent to a live site, at most eight. Not thread-safe.</summary>
internal sealed class BorrowedModels(SiteSetup setup) : IRemembered
{
    private const int MaxModels = 8;
    private readonly List<Borrowed> _models = [];
    private readonly Dictionary<string, Lender> _lenders = new(StringComparer.Ordinal);

    /// <summary>The neighbours that lent the models.</summary>
    public IReadOnlyList<string> Helpers => [.. _models.Select(static model => model.Helper).Distinct()];

    /// <summary>Adds a model, and removes the oldest if there are too many.</summary>
    public void Add(string helper, PastModel model)
    {
        _models.Add(new(helper, model, model.Open()));
        if (_models.Count > MaxModels)
        {
            _models.RemoveAt(0);
        }
    }

    /// <summary>Returns the model whose conditions are closest to these, or null if there is none.</summary>
    public Borrowed? Closest(Conditions conditions) => _models.MinBy(borrowed => borrowed.Model.Conditions.DistanceTo(conditions));

    /// <summary>True for a neighbour whose models were of no use lately.</summary>
    public bool IsBanned(string helper, long row) => _lenders.TryGetValue(helper, out var lender) && lender.IsBanned(row);

    /// <summary>Neighbours whose models have been judged.</summary>
    public IEnumerable<string> Judged => _lenders.Keys;

    /// <summary>Clears a neighbour's rating and ban, but keeps its models.</summary>
    public void Forget(string helper) => _lenders.Remove(helper);

    /// <summary>Removes all models.</summary>
    public void Clear() => _models.Clear();

    /// <summary>Removes the models of one neighbour.</summary>
    public void Clear(string helper) => _models.RemoveAll(model => model.Helper == helper);

    /// <summary>Rates a lender when the label arrives for a row that its model classified.</summary>
    public void Judge(string helper, bool wasRight, double trivial, long namedAt, long now)
    {
        if (!_lenders.TryGetValue(helper, out var lender))
        {
            _lenders[helper] = lender = new();
        }

        if (lender.Judge(wasRight, trivial, namedAt, now))
        {
            _models.RemoveAll(model => model.Helper == helper);
        }
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Items(_models, borrowed =>
        {
            writer.Text(borrowed.Helper);
            borrowed.Model.Write(writer);
        });
        writer.Items(_lenders, pair =>
        {
            writer.Text(pair.Key);
            pair.Value.Write(writer);
        });
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        _models.Clear();
        foreach (var (helper, model) in reader.Items(() => (reader.Text(), PastModel.Read(reader, setup))))
        {
            Add(helper, model);
        }

        _lenders.Clear();
        foreach (var helper in reader.Items(reader.Text))
        {
            (_lenders[helper] = new()).Read(reader);
        }
    }
}

/// <summary>A neighbour's model, with its network ready for use.</summary>
/// <param name="Helper">The neighbour that lent it.</param>
/// <param name="Model">The model as it was received.</param>
/// <param name="Network">The network in it.</param>
internal sealed record Borrowed(string Helper, PastModel Model, DenseNetwork Network);
