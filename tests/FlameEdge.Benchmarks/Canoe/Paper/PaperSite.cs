using System.Buffers;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>A site in memory that learns its stream.</summary>
internal sealed class PaperSite : IDisposable
{
    private readonly PaperStream _stream;
    private readonly int _number;

    public PaperSite(PaperModel model, PaperStream stream, int number, CanoeSettings settings)
    {
        _stream = stream;
        _number = number;
        Network = model.Open(stream);
        var setup = new SiteSetup
        {
            Name = $"site-{number}",
            Classes = [.. Enumerable.Range(0, stream.ClassCount).Select(static label => $"{label}")],
            SampleShape = stream.SampleShape,
            Inputs = model.Dataset,
            Seed = (ulong)((stream.Seed * 100) + number),
        };
        Site = new(setup, Network, settings, TimeProvider.System) { IsAsking = false };
    }

    public ISiteModel Network { get; }

    public Site Site { get; }

    /// <summary>The number of specialists that the site has accepted.</summary>
    public int Accepted { get; private set; }

    /// <summary>The settings of a site that learns alone, at one rate.</summary>
    public static CanoeSettings Alone(float rate) =>
        new()
        {
            LearningRate = rate,
            AloneRate = rate,
            Collaborates = false,
        };

    public SiteStep Learn()
    {
        var batch = _stream.At(_number, (int)Site.Batches);
        var step = Site.Learn(batch.Samples, batch.Labels.Span);
        Accepted += step.Verdicts.Count(static verdict => verdict.IsAccepted);
        return step;
    }

    public void LearnUntil(int batches)
    {
        while (Site.Batches < batches)
        {
            Learn();
        }
    }

    /// <summary>Takes over all that another site of the same number has learned.</summary>
    public void CopyFrom(PaperSite other)
    {
        var writer = new SnapshotWriter();
        ((IRemembered)other.Site).Write(writer);
        ((IRemembered)Site).Read(new SnapshotReader(writer.Bytes.ToArray()));
    }

    /// <summary>The mean recall of the target's old and new classes.</summary>
    public double Score() => ((ISite)Site).Score(_stream.Test).Accuracy.GetValueOrDefault();

    public void Dispose() => Network.Dispose();
}
