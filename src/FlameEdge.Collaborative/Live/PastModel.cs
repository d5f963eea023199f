using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>A small copy of a site's network, with the conditions under which it was trained.</summary>
/// <param name="Conditions">The conditions of the rows that it learned last.</param>
/// <param name="Model">The network in int8.</param>
internal sealed record PastModel(Conditions Conditions, ModelPacket Model)
{
    /// <summary>Restores the network for prediction.</summary>
    public DenseNetwork Open()
    {
        var network = new DenseNetwork([.. Model.Layers.Select(static layer => layer.Inputs), Model.Layers[^1].Units]);
        network.Load(Model.Restore());
        return network;
    }

    /// <summary>Writes the model and its conditions to a snapshot.</summary>
    public void Write(SnapshotWriter writer)
    {
        Conditions.Write(writer);
        writer.Blob(PacketWriter.Write(Model));
    }

    /// <summary>Reads back what <see cref="Write"/> wrote.</summary>
    public static PastModel Read(SnapshotReader reader, SiteSetup setup)
    {
        var conditions = Conditions.Read(reader, setup.RowSize);
        var model = PacketReader.Read(reader.Blob()).Model;
        SnapshotReader.Require(
            model?.Layers[0].Inputs == setup.RowSize && model.LabelIds.Count == setup.Classes.Count,
            "a past model has other features or classes"
        );
        return new(conditions, model!); // Require has checked that the model is not null.
    }
}
