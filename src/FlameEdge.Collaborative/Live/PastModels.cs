using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// Keeps a copy of a site's network after every 125 rows that it has learned or passed. It holds at most 32, with conditions as different
/// as possible. Not thread-safe.
/// </summary>
internal sealed class PastModels(SiteSetup setup) : IRemembered
{
    private const int MaxModels = 32;
    private const int RowsOfOne = 125;
    private readonly ulong[] _labelIds = setup.LabelIds;
    private readonly List<PastModel> _models = [];
    private readonly PresentConditions _stored = new(setup.RowSize);
    private long _reached;
    private long _last;

    /// <summary>Removes all models.</summary>
    public void Clear() => _models.Clear();

    /// <summary>Counts learned rows [rows, features], and keeps a copy of the network if one is due.</summary>
    /// <param name="newest">The number of the newest row; 0 if the site saw none of them arrive.</param>
    /// <param name="conditions">The conditions at the times when the rows arrived.</param>
    public void Add(ReadOnlySpan<float> samples, long newest, PresentConditions conditions, ISiteModel model)
    {
        if (newest == 0)
        {
            _stored.Add(samples);
        }

        _reached = Math.Max(_reached, newest);

        // Use earlier conditions. A site that meets them after a sudden change needs a model that has already learned from such rows.
        var (seen, at) = newest == 0 ? (_stored, _stored.Rows) : (conditions, newest);
        if (_reached + _stored.Rows - _last < RowsOfOne || seen.At(Math.Max(1, at - RowsOfOne)) is not { } then)
        {
            return;
        }

        _last = _reached + _stored.Rows;
        if (!ClassKnowledge.CanHold(model))
        {
            return;
        }

        _models.Add(new(then, ModelPacket.Of(model, 0, setup.InputContract, _labelIds)));
        if (_models.Count > MaxModels)
        {
            _models.RemoveAt(OlderOfTheMostAlike());
        }
    }

    /// <summary>Returns the model whose conditions are closest to these, or null if there is none.</summary>
    public PastModel? Closest(Conditions conditions) => _models.MinBy(model => model.Conditions.DistanceTo(conditions));

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Items(_models, model => model.Write(writer));
        _stored.Write(writer);
        writer.Long(_reached);
        writer.Long(_last);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        _models.Clear();
        _models.AddRange(reader.Items(() => PastModel.Read(reader, setup)));
        _stored.Read(reader);
        (_reached, _last) = (reader.Long(), reader.Long());
    }

    // Finds the two models with the closest conditions and returns the older one. The newest model is never chosen.
    private int OlderOfTheMostAlike()
    {
        var older = 0;
        var least = double.PositiveInfinity;
        for (var one = 0; one < _models.Count - 2; one++)
        {
            for (var other = one + 1; other < _models.Count - 1; other++)
            {
                if (_models[one].Conditions.DistanceTo(_models[other].Conditions) is var distance && distance < least)
                {
                    older = one;
                    least = distance;
                }
            }
        }

        return older;
    }
}
