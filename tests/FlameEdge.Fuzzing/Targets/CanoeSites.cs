using System.Buffers;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;
using FlameEdge.Testing;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>A site that has asked for a class, and the answer of a helper.</summary>
internal sealed class CanoeSites
{
    private const int Batch = 16;
    private const int HelperBatches = 120;

    private readonly Dataset _rows = Corners.Stream("target", [0, 1], HelperBatches);

    public CanoeSites()
    {
        var target = New("target");
        var helper = New("helper");
        Learn(target, 0, Corners.WarmUp);
        Learn(helper, Corners.WarmUp, HelperBatches);
        target.IsAsking = true;
        var request = Learn(target, Corners.WarmUp, 1).Requests[0];
        Answers = [.. new[] { request, request with { WantsModel = true }, request with { TakesOffsets = true } }.Select(helper.Help)!];
        Asking = SnapshotOf(target);
    }

    public byte[][] Answers { get; }

    public byte[] Asking { get; }

    public static Site Restore(byte[] snapshot)
    {
        var site = New("target");
        ((IRemembered)site).Read(new(snapshot));
        return site;
    }

    public static byte[] SnapshotOf(IRemembered site)
    {
        var writer = new SnapshotWriter();
        site.Write(writer);
        return writer.Bytes.ToArray();
    }

    /// <summary>The asking site receives the packet, and judges it in its next steps.</summary>
    public Site Deliver(byte[] packet, int steps)
    {
        var site = Restore(Asking);
        site.Deliver(packet, "helper");
        Learn(site, Corners.WarmUp + 1, steps);
        return site;
    }

    /// <summary>The site borrows the packet ahead, and answers with it.</summary>
    public void BorrowAhead(byte[] packet)
    {
        var site = Restore(Asking);
        site.Ahead.Take(packet, "helper", site.Setup.LabelIds);
        site.Predict(_rows.Features[..(2 * Batch)]);
    }

    public static Site New(string name) =>
        new(
            new()
            {
                Name = name,
                Classes = ["c0", "c1", "c2"],
                SampleShape = [2],
                Inputs = "corners",
            },
            DenseNetwork.Drawn(1, [2, 12, 8, 3]),
            new() { ReplayPerClass = Batch },
            new TestClock()
        )
        {
            IsAsking = false,
        };

    private SiteStep Learn(Site site, int first, int count) =>
        Enumerable
            .Range(first, count)
            .Select(batch => site.Learn(_rows.Features.Slice(2 * Batch * batch, 2 * Batch), _rows.Labels.Span.Slice(Batch * batch, Batch)))
            .ToList()[^1];
}
