using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative;

/// <summary>Writes and reads everything that a site has learned. The order of the values is the stored format.</summary>
internal sealed class SiteSnapshot(
    SiteSetup setup,
    Lineage lineage,
    ISiteModel model,
    IRemembered[] parts,
    SiteTraining training,
    double[] recall,
    UnaidedLearner? twin
)
{
    /// <summary>Writes the site's state and the number of batches that it has learned.</summary>
    public void Write(SnapshotWriter writer, long batches)
    {
        writer.Hash(setup.InputContract);
        writer.Long(lineage.Id);
        writer.Long(batches);
        WriteModel(writer);
        foreach (var part in parts)
        {
            part.Write(writer);
        }

        writer.Random(training.Random);
        writer.Items(recall, writer.Number);
        writer.Number(training.HeldBack);
        ((IRemembered?)twin)?.Write(writer);
    }

    /// <summary>Restores the site, and returns how many batches it had learned.</summary>
    public long Read(SnapshotReader reader)
    {
        SnapshotReader.Require(reader.Hash() == setup.InputContract, "it was made for other inputs");
        SnapshotReader.Require(reader.Long() == lineage.Id, "its network had other initial parameters");
        var batches = reader.Long();
        ReadModel(reader);
        foreach (var part in parts)
        {
            part.Read(reader);
        }

        reader.Random(training.Random);
        reader.NumbersUpTo(recall, "it has other classes");
        training.HeldBack = (float)reader.Number();
        if (reader.IsAtEnd)
        {
            twin?.Begin(model.Parameters); // The snapshot has no twin, as in older versions.
        }
        else
        {
            ((IRemembered?)twin)?.Read(reader);
        }

        return batches;
    }

    // The optimizer of an external engine is reset by a restart. The built-in network keeps its momentum.
    private void WriteModel(SnapshotWriter writer)
    {
        if (model is IRemembered whole)
        {
            whole.Write(writer);
        }
        else
        {
            writer.Floats(model.Parameters);
        }
    }

    private void ReadModel(SnapshotReader reader)
    {
        if (model is IRemembered whole)
        {
            whole.Read(reader);
        }
        else
        {
            model.Load(reader.Floats());
        }
    }
}
