using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>Chooses between trees on the texture of pictures, and a network on their pixels.</summary>
internal static class PictureModel
{
    /// <summary>From this many pictures on, a network learns better features than the fixed ones.</summary>
    public const int NetworkFrom = 30_000;

    private static readonly string[] s_ofTrees = ["model.trees", "model.depth"];

    // Trees would ignore these settings, or give them another meaning.
    private static readonly string[] s_ofNetworks = ["model", "training", "optimizer", "rounds.count", "standardize", "scale"];

    // These settings describe pixels, or may give each site a scale of its own.
    private static readonly string[] s_ofPixels = ["features", "input", "standardize", "scale"];

    /// <summary>The job of an autoencoder. The built-in one takes the texture, because it does not learn thousands of pixels.</summary>
    /// <param name="decisions">Gets a line about the choice.</param>
    public static JobOutline ChooseAutoencoder(JobOutline job, JobSettings settings, List<string> decisions)
    {
        if (job.Model.Kind != "mlp")
        {
            return job;
        }

        var key = settings.Keys.FirstOrDefault(static key => key.Split('.').Any(s_ofPixels.Contains));
        decisions.Add(
            key is null
                ? "The model learns the texture of the pictures. It finds few defects if good parts differ much, or if the light changes."
                : $"With --set {key}, the model takes pixels unless the job has features: texture. Pixels show far fewer defects."
        );
        return job with { IsTexture = key is null };
    }

    /// <summary>The job of Canoe sites. A site has too few pictures for a dense network on their pixels.</summary>
    /// <param name="decisions">Gets a line about the choice.</param>
    public static JobOutline ChooseForSites(JobOutline job, JobSettings settings, List<string> decisions)
    {
        if (job.Model.Kind != "mlp" || settings.Keys.Any(static key => key.Split('.').Any(s_ofPixels.Contains)))
        {
            return job;
        }

        decisions.Add("The sites learn the texture of the pictures. For their pixels, add --set model.kind=cnn or --model FILE.onnx");
        return job with { IsTexture = true };
    }

    /// <summary>The job with the model that suits the pictures and the settings.</summary>
    /// <param name="job">The job with the built-in network, or with the kind that a setting names.</param>
    /// <param name="decisions">Gets a line with the reason for a network.</param>
    public static JobOutline Choose(JobOutline job, long pictures, JobSettings settings, List<string> decisions)
    {
        // The loss of trees on a few hundred pictures rises while their accuracy still grows, so they do not stop early.
        var trees = job with
        {
            Model = new() { Kind = ModelSpec.TreesKind },
            IsTexture = true,
            IsDeep = false,
            EarlyStop = null,
        };
        if (job.Model.IsTrees || settings.Keys.Any(s_ofTrees.Contains))
        {
            return trees;
        }

        if (job.Model.Kind != "cnn" || settings.Keys.Contains("model.kind"))
        {
            return job;
        }

        var reason =
            settings.Keys.FirstOrDefault(IsOfNetworks) is { } key ? $"--set {key} is a setting of networks"
            : settings.TryRead(trees) is null ? "trees cannot take these settings"
            : pictures >= NetworkFrom ? $"there are {pictures} pictures. For sites with unlike classes, add --set model.kind=trees"
            : null;
        if (reason is null)
        {
            return trees;
        }

        decisions.Add($"The model is a cnn and not trees, because {reason}");
        return job with { HasLongRounds = pictures >= NetworkFrom };
    }

    /// <summary>True for the key of a setting that only a model with gradient steps takes.</summary>
    public static bool IsOfNetworks(string key) =>
        s_ofNetworks.Any(name => $".{key}.".Contains($".{name}.", StringComparison.Ordinal)) || key == "rounds";
}
