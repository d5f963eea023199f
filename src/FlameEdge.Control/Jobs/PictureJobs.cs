using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>Finds the jobs with keys for pictures and pretrained networks, which agents up to 47035ed8 cannot read.</summary>
internal static class PictureJobs
{
    /// <summary>An agent lists this under <c>supports</c> if it can run these jobs.</summary>
    public const string Support = "textures";

    /// <summary>True if the job's text has such a key.</summary>
    public static bool Has(JobSpec job) =>
        job.Model?.NewLastLayer is not null
        || job.Datasets.Values.Any(static dataset => dataset.Source is { IsTexture: true } or { Bits: not null });
}
