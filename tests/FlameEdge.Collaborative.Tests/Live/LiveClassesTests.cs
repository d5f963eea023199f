using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>Classes that people name while a job runs.</summary>
public sealed class LiveClassesTests
{
    [Fact]
    public void A_class_that_comes_later_takes_a_spare_output_and_keeps_it_over_a_restart()
    {
        var classes = new LiveClasses(["healthy", "bearing"]);
        Assert.Equal((8, null), (classes.All.Count, classes.NameOf(2)));

        Assert.Equal((1, 2, 2), (classes.Find("bearing"), classes.Find("crack"), classes.Find("crack")));

        Assert.Equal(SiteSetup.LabelId("crack"), classes.LabelIds[2]);
        var writer = new SnapshotWriter();
        classes.Write(writer);
        var later = new LiveClasses(["healthy", "bearing"]);
        later.Read(new(System.Buffers.BuffersExtensions.ToArray(writer.Bytes)));
        Assert.Equal(["healthy", "bearing", "crack"], later.Known);
    }

    [Fact]
    public void Where_no_output_is_left_a_class_has_no_place()
    {
        var classes = new LiveClasses([.. Enumerable.Range(0, 7).Select(index => $"c{index}")]);

        Assert.Equal((7, null), (classes.Find("last"), classes.Find("one more")));
    }

    [Fact]
    public void A_neighbours_outputs_are_read_by_their_names()
    {
        var ours = new LiveClasses(["healthy"]);
        var theirs = new LiveClasses(["healthy"]);
        (_, _, _, _) = (ours.Find("crack"), ours.Find("loose"), theirs.Find("loose"), theirs.Find("crack"));
        var network = DenseNetwork.Drawn(1, [3, 8]);
        var row = new float[] { 1, -2, 3 };
        var model = ModelPacket.Of(network, 0, 0, theirs.LabelIds);

        var ordered = ModelOrder.Of(model, ours.LabelIds, ours.Common)!; // not null: as many outputs

        float[] Logits(ModelPacket packet)
        {
            var logits = new float[8];
            new PastModel(new([]), packet).Open().Forward(row, logits);
            return logits;
        }

        var before = Logits(model);
        var after = Logits(ordered);
        Assert.Equal([before[0], before[2], before[1]], after[..3]);
        Assert.Null(ModelOrder.Of(model, ours.LabelIds[..5], ours.Common));
        Assert.Null(ModelOrder.Of(model, new LiveClasses(["good"]).LabelIds, 1));
    }
}
