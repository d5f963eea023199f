using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Bench;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Significance;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>The target's accuracy after each batch from the change. Help arrives one batch after its request.</summary>
/// <param name="Alone">Without help, at the best rate.</param>
/// <param name="Twin">Without help, at the default rate; empty without controls.</param>
/// <param name="Unhelped">The site asks, but no helper knows the classes. So it has only its twin.</param>
/// <param name="Random">The helper sends changes that it chose at random; empty without controls.</param>
/// <param name="Swapped">Each new class gets the head of the other one; empty without controls.</param>
/// <param name="Bytes">The bytes of the helper's packets.</param>
/// <param name="IsHelped">True if the target has accepted help.</param>
internal sealed record PaperSeed(
    int Parameters,
    double[] Alone,
    double[] Twin,
    double[] Helped,
    double[] Unhelped,
    double[] Random,
    double[] Swapped,
    long Bytes,
    bool IsHelped
)
{
    /// <summary>The number of batches at each end of the stream whose accuracies are compared.</summary>
    public const int Compared = 30;

    /// <summary>The accuracy that counts as recovered.</summary>
    public double Goal => GoalOf(Alone);

    public static PaperSeed Play(PaperModel model, PaperStream stream, float aloneRate)
    {
        var settings = model.Settings;
        var alone = PlayAlone(model, stream, aloneRate, PaperStream.ChangedBatches);
        var helping = settings with { KeepsTwin = false };
        using var helper = new PaperSite(model, stream, 1, helping);
        using var before = new PaperSite(model, stream, 0, settings);
        helper.LearnUntil(PaperStream.HelperBatches);
        before.LearnUntil(PaperStream.TargetBatches);
        using var careless = new PaperSite(
            model,
            stream,
            1,
            helping with
            {
                Extraction = settings.Extraction with { Significance = new RandomSignificance(0) },
            }
        );
        careless.CopyFrom(helper);
        var bytes = 0L;
        var accepted = 0;
        var helped = Continue(request => IsOffered(helper.Site, request) ? Counted(helper.Site.Help(request)) : null, isWhole: true);
        var isHelped = accepted > 0;
        return new(
            helper.Network.Parameters.Length,
            alone,
            !model.HasControls ? []
                : aloneRate == settings.AloneRate ? alone
                : PlayAlone(model, stream, settings.AloneRate, alone.Length),
            helped,
            Continue(static _ => null, isWhole: false),
            model is { HasControls: true, IsTrained: false } ? Continue(careless.Site.Help, isWhole: false) : [],
            model.HasControls ? Continue(request => WithSwappedHeads(helper.Site, request, stream), isWhole: true) : [],
            bytes,
            isHelped
        );

        byte[]? Counted(byte[]? packet)
        {
            bytes += packet?.Length ?? 0;
            return packet;
        }

        double[] Continue(Func<KnowledgeRequest, byte[]?> help, bool isWhole)
        {
            using var target = new PaperSite(model, stream, 0, settings);
            target.CopyFrom(before);
            var curve = Ask(target, help, GoalOf(alone), isWhole);
            accepted += target.Accepted;
            return curve;
        }
    }

    public static double[] PlayAlone(PaperModel model, PaperStream stream, float rate, int batches)
    {
        using var site = new PaperSite(model, stream, 0, PaperSite.Alone(rate));
        site.LearnUntil(PaperStream.TargetBatches);
        var accuracies = new double[batches];
        for (var batch = 0; batch < batches; batch++)
        {
            site.Learn();
            accuracies[batch] = site.Score();
        }

        return accuracies;
    }

    /// <summary>The number of batches until a curve recovers; one more than the stream has if it never does.</summary>
    public int BatchesOf(IReadOnlyList<double> curve) => Measures.BatchesTo(Goal, curve);

    /// <summary>How many times sooner than alone a curve recovers.</summary>
    public double SoonerOf(IReadOnlyList<double> curve) => (double)BatchesOf(Alone) / BatchesOf(curve);

    // As in a job, a helper is asked only if its record is good enough.
    private static bool IsOffered(Site helper, KnowledgeRequest request)
    {
        var record = helper.Record();
        return HelperRanking.Rank(request, [record], static _ => 1, record.At, new()).Count > 0;
    }

    private static double GoalOf(double[] alone) => 0.95 * Measures.Final(alone);

    // Scoring takes most of the time. So after the recovery only the compared batches are scored, and the others are NaN.
    private static double[] Ask(PaperSite target, Func<KnowledgeRequest, byte[]?> help, double goal, bool isWhole)
    {
        List<double> curve = [];
        target.Site.IsAsking = true;
        for (var batch = 0; batch < PaperStream.ChangedBatches; batch++)
        {
            var isNeeded = batch < Compared || Measures.BatchesTo(goal, curve) > curve.Count;
            if (!isNeeded && !isWhole)
            {
                break;
            }

            var requests = target.Learn().Requests;
            curve.Add(isNeeded || batch >= PaperStream.ChangedBatches - Compared ? target.Score() : double.NaN);
            foreach (var request in requests)
            {
                Answer(target.Site, request, request.Excluded.Count == 0 ? help(request) : null);
            }
        }

        return [.. curve];
    }

    private static void Answer(Site target, KnowledgeRequest request, byte[]? packet)
    {
        if (packet is not null)
        {
            target.Deliver(packet, "site-1");
            return;
        }

        foreach (var demand in request.Classes)
        {
            target.Decline(demand.LabelId);
        }
    }

    private static byte[]? WithSwappedHeads(Site helper, KnowledgeRequest request, PaperStream stream)
    {
        var bytes = helper.Help(
            request with
            {
                Classes = [.. request.Classes.Select(demand => demand with { LabelId = Other(demand.LabelId) })],
            }
        );
        return bytes is not null && PacketReader.Read(bytes).Knowledge is { } packet
            ? PacketWriter.Write(
                packet with
                {
                    Classes = [.. packet.Classes.Select(known => known with { LabelId = Other(known.LabelId) })],
                }
            )
            : null;

        ulong Other(ulong id) => stream.NewClasses.Select(static label => SiteSetup.LabelId($"{label}")).First(other => other != id);
    }
}
