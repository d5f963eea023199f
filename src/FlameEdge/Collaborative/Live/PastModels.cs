using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Copies of a site's network, one after every 125 rows that it has learned or passed: at most 32, as unlike each other as they come. Not thread-safe.</summary>
/// <param name="setup">Whose network.</param>
internal sealed class PastModels(SiteSetup setup) : IRemembered
{
    private const int Most = 32;
    private const int RowsOfOne = 125;
    private readonly ulong[] labelIds = setup.LabelIds;
    private readonly List<PastModel> models = [];
    private readonly PresentConditions stored = new(setup.RowSize);
    private long reached;
    private long last;

    /// <summary>How many there are.</summary>
    public int Count => models.Count;

    /// <summary>Rows [rows, features] have been learned; now and then a copy is kept.</summary>
    /// <param name="samples">The rows.</param>
    /// <param name="newest">The number of the newest among them; 0 where the site has seen none of them come.</param>
    /// <param name="conditions">How rows looked when they came.</param>
    /// <param name="model">The network.</param>
    public void Add(ReadOnlySpan<float> samples, long newest, PresentConditions conditions, ISiteModel model)
    {
        if (newest == 0)
        {
            stored.Add(samples);
        }

        reached = Math.Max(reached, newest);

        // The conditions of a while ago: who meets them after a sudden change needs a model that has already learned from such rows.
        var (seen, at) = newest == 0 ? (stored, stored.Rows) : (conditions, newest);
        if (reached + stored.Rows - last < RowsOfOne || seen.At(Math.Max(1, at - RowsOfOne)) is not { } then)
        {
            return;
        }

        last = reached + stored.Rows;
        if (!ClassKnowledge.CanHold(model))
        {
            return;
        }

        models.Add(new(then, ModelPacket.Of(model, 0, setup.InputContract, labelIds)));
        if (models.Count > Most)
        {
            models.RemoveAt(OlderOfTheMostAlike());
        }
    }

    /// <summary>The one from the time that was most like this; null for none.</summary>
    public PastModel? Closest(Conditions conditions) => models.MinBy(model => model.Conditions.DistanceTo(conditions));

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Items(models, model => model.Write(writer));
        stored.Write(writer);
        writer.Long(reached);
        writer.Long(last);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        models.Clear();
        models.AddRange(reader.Items(() => PastModel.Read(reader, setup)));
        stored.Read(reader);
        (reached, last) = (reader.Long(), reader.Long());
    }

    // The newest always stays.
    private int OlderOfTheMostAlike()
    {
        var older = 0;
var least = double.PositiveInfinity;
        for (var one = 0; one < models.Count - 2; one++)
        {
            for (var other = one + 1; other < models.Count - 1; other++)
            {
                if (models[one].Conditions.DistanceTo(models[other].Conditions) is var distance && distance < least)
                {
                    older = one;
least = distance;
                }
            }
        }

        return older;
    }
}
