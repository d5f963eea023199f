using System.Buffers;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Tests.Collaborative.Packets;

namespace FlameEdge.Tests.Collaborative.Ending;

/// <summary>Each class raises one of eight values. The target lacks the last class, and its machine reads that value too low.</summary>
public class SecondScoreTests
{
    private const int Fault = 3;
    private const float Shift = -4;
    private readonly PortableRandom _random = new(117);

    [Theory]
    [InlineData(true, 0.9, 1)]
    [InlineData(false, 0, 0.2)]
    public void Only_with_the_offsets_does_a_site_that_differs_find_the_fault(bool takesOffsets, double least, double most)
    {
        var site = Learned(classes: Fault, Shift);
        var request = RequestMessage.Read(
            RequestMessage.Write(site.RequestsAhead(64).Single() with { TakesOffsets = takesOffsets }),
            "site"
        );

        site.Ahead.Take(Learned(Fault + 1).Help(request), "helper", site.Setup.LabelIds);

        Assert.InRange(Recall(site, Fault), least, most);
        Assert.Equal(takesOffsets ? 2 : 0, Assert.Single(site.Ahead.Specialists).Seconds.Count);
        Assert.All(Enumerable.Range(0, Fault), label => Assert.InRange(Recall(site, label), 0.95, 1));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Help_for_a_class_that_the_helper_has_swapped_with_a_known_one_is_refused(int swapped)
    {
        var site = Learned(classes: Fault, Shift);
        var helper = Learned(Fault + 1, nameOf: label => label == Fault ? swapped
            : label == swapped ? Fault
            : label);

        var verdicts = site.Ahead.Take(helper.Help(site.RequestsAhead(64).Single()), "helper", site.Setup.LabelIds);

        Assert.Equal(Refusal.OtherLabels, Assert.Single(verdicts).Refusal);
        Assert.Equal([Fault], site.Ahead.Wanted);
    }

    [Fact]
    public void A_restarted_site_gives_the_same_answers()
    {
        var site = Learned(classes: Fault, Shift);
        site.Ahead.Take(Learned(Fault + 1).Help(site.RequestsAhead(64).Single()), "helper", site.Setup.LabelIds);
        var restarted = New(Fault + 1);

        foreach (var (from, to) in new (IRemembered, IRemembered)[] { (site, restarted), (site.Ahead, restarted.Ahead) })
        {
            var writer = new SnapshotWriter();
            from.Write(writer);
            to.Read(new(writer.Bytes.ToArray()));
        }

        restarted.Finish();
        var rows = Rows([0, 1, 2, Fault], Shift);
        Assert.Equal(site.Predict(rows), restarted.Predict(rows));
    }

    [Fact]
    public void With_eight_classes_a_packet_grows_by_at_most_200_bytes_however_many_it_holds()
    {
        var helper = Learned(classes: 8, outputs: 8);
        for (var known = 1; known < 8; known++)
        {
            var request = Learned(known, outputs: 8).RequestsAhead(64).Single();

            var growth = helper.Help(request)!.Length - helper.Help(request with { TakesOffsets = false })!.Length; // It knows the classes.

            Assert.InRange(growth, 1 + (8 * known) + ((1 + (10 * known)) * (8 - known)), 200);
        }
    }

    [Theory]
    [InlineData(11, 0)]
    [InlineData(12, Fault)]
    public void A_helper_sends_no_mean_of_fewer_than_12_distinct_rows(int rowsOfFault, int offsets)
    {
        var helper = Learned(classes: Fault);
        int[] labels = [0, 1, 2, .. Enumerable.Repeat(Fault, rowsOfFault)];
        var rows = Rows(labels, shift: 0);
        for (var pass = 0; pass < 40; pass++)
        {
            helper.Learn(rows, labels);
        }

        var packet = PacketReader.Read(helper.Help(Learned(Fault).RequestsAhead(64).Single()));

        Assert.Equal(offsets, Assert.Single(packet.Knowledge!.Classes).Offsets.Count); // It has asked for a class.
    }

    // The offsets are the last 1 + 3 · 8 + 3 · 10 + 1 + 3 · 11 bytes before the checksum.
    [Theory]
    [InlineData(0, new byte[] { 0 }, "0 classes with offsets")]
    [InlineData(0, new byte[] { 33 }, "33 classes with offsets")]
    [InlineData(55, new byte[] { 4 }, "4 offsets of inputs")]
    [InlineData(55, new byte[] { 2 }, "bytes follow")]
    [InlineData(56, new byte[] { 3 }, "3 as the class of an offset")]
    [InlineData(1, new byte[] { 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 }, "an offset occurs twice")]
    [InlineData(25, new byte[] { 0x00, 0x7C }, "a scale is negative or not finite")]
    public void Impossible_offsets_are_refused(int place, byte[] bytes, string reason)
    {
        var packet = Learned(Fault + 1).Help(Learned(Fault).RequestsAhead(64).Single())![..^4]; // The helper knows the class.
        bytes.CopyTo(packet, packet.Length - 89 + place);

        var refusal = Assert.Throws<PayloadException>(() => PacketReader.Read(PacketSamples.Sealed(packet)));

        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
    }

    private static Site New(int outputs) =>
        new(
            new()
            {
                Name = "site",
                Classes = [.. Enumerable.Range(0, outputs).Select(static label => $"c{label}")],
                SampleShape = [8],
                Inputs = "raised",
            },
            DenseNetwork.Drawn(1, [8, 24, 12, outputs]),
            new(),
            TimeProvider.System
        )
        {
            IsAsking = false,
        };

    private Site Learned(int classes, float shift = 0, Func<int, int>? nameOf = null, int outputs = Fault + 1)
    {
        var site = New(outputs);
        int[] labels = [.. Enumerable.Range(0, 16).Select(row => row % classes)];
        for (var batch = 0; batch < 40; batch++)
        {
            site.Learn(Rows(labels, shift), [.. labels.Select(nameOf ?? (static label => label))]);
        }

        site.Finish();
        return site;
    }

    private double Recall(Site site, int label) =>
        site.Predict(Rows([.. Enumerable.Repeat(label, 200)], Shift))
            .Chunk(Fault + 1)
            .Average(row => Scoring.ArgMax(row) == label ? 1.0 : 0);

    private float[] Rows(int[] labels, float shift) =>
        [
            .. from label in labels
            from at in Enumerable.Range(0, 8)
            select (at == label ? 2 : 0) + (at == Fault ? shift : 0) + (float)(0.2 * _random.Normal()),
        ];
}
