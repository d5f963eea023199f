using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>A small copy of a network, as it was when a site's rows looked like this.</summary>
/// <param name="Conditions">How the rows looked from which it learned last.</param>
/// <param name="Model">The network in int8.</param>
internal sealed record PastModel(Conditions Conditions, ModelPacket Model)
{
    /// <summary>The network, ready to name classes.</summary>
    public DenseNetwork Open()
    {
        var network = new DenseNetwork([.. Model.Layers.Select(static layer => layer.Inputs), Model.Layers[^1].Units]);
        network.Load(Model.Restore());
        return network;
    }

    /// <summary>Writes it for a restart.</summary>
    public void Write(SnapshotWriter writer)
    {
        Conditions.Write(writer);
        writer.Blob(PacketWriter.Write(Model));
    }

    /// <summary>Reads back what <see cref="Write"/> wrote.</summary>
    /// <param name="reader">The memory.</param>
    /// <param name="setup">The site whose memory it is.</param>
    public static PastModel Read(SnapshotReader reader, SiteSetup setup)
    {
        var conditions = Conditions.Read(reader, setup.RowSize);
        var model = PacketReader.Read(reader.Blob()).Model;
        SnapshotReader.Require(
            model?.Layers[0].Inputs == setup.RowSize && model.LabelIds.Count == setup.Classes.Count,
            "a past model has other features or classes"
        );
        return new(conditions, model!); // not null: just checked
    }
}
