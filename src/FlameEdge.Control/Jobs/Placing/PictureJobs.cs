using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Finds the jobs with keys for pictures and pretrained networks, which agents up to 47035ed8 cannot read.</summary>
internal static class PictureJobs
{
    /// <summary>An agent lists this under <c>supports</c> if it can run these jobs.</summary>
    public const string Support = "textures";

    /// <summary>An agent lists this if it can learn an autoencoder from the texture of files. Agents up to 3bb77835 refuse that.</summary>
    public const string AutoencoderSupport = "texture-autoencoders";

    /// <summary>True if the job needs <see cref="AutoencoderSupport"/>.</summary>
    public static bool HasAutoencoder(JobSpec job) =>
        job.Datasets.Values.Any(static dataset => dataset.Source is { IsTexture: true, Predicts: PredictionKind.Input });

    /// <summary>True if the job's text has such a key.</summary>
    public static bool Has(JobSpec job) =>
        job.Model?.NewLastLayer is not null
        || job.Datasets.Values.Any(static dataset => dataset.Source is { IsTexture: true } or { Bits: not null });

    /// <summary>True if an agent collects a dataset of the job from cameras. An older aggregator would refuse its description.</summary>
    public static bool HasCameras(JobSpec job, IEnumerable<AgentBirth> agents)
    {
        var ofCameras = agents
            .SelectMany(static agent => agent.Telemetry ?? Enumerable.Empty<KeyValuePair<string, TelemetryFigures>>())
            .Where(static dataset => dataset.Value.Format == SampleFormats.Pictures)
            .Select(static dataset => dataset.Key)
            .ToHashSet(StringComparer.Ordinal);
        return ofCameras.Count > 0
            && job.Datasets.Values.Any(dataset => dataset.Source is null && ofCameras.Contains(dataset.NameOnDevice ?? dataset.Id.Value));
    }
}
