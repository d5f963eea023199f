using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>Decides whether pictures are learned on the tool's pretrained network. <see cref="PictureModel"/> has the other ways.</summary>
internal sealed class NetworkChoice(OwnNetwork network, JobSettings settings)
{
    /// <summary>From this many pictures on, the network tells classes apart better than the texture (docs/reports/models.md).</summary>
    public const int ClassesFrom = 100;

    /// <summary>From this many good parts on, the network finds more defects than the texture.</summary>
    public const int GoodPartsFrom = 200;

    private const string Key = "model.lastLayer";

    // These settings describe the rows or the learning of another model.
    private static readonly string[] s_ofOthers = ["features", "input", "size", "channels", "standardize", "scale", "model", "optimizer"];

    /// <summary>The job on the network; null if another model suits the pictures or the settings better.</summary>
    /// <param name="job">The job with the built-in model, or with the kind that a setting names.</param>
    /// <param name="decisions">Gets a line with the choice and the option for the other way.</param>
    /// <exception cref="ModelMismatchException">A setting asks for the network, but the tool lacks it.</exception>
    public JobOutline? Choose(JobOutline job, long pictures, List<string> decisions)
    {
        if (job.Model.Kind == "onnx" || settings.Keys.Any(static key => key is "model" or "model.kind" or "model.path"))
        {
            return null;
        }

        var pretrained = OwnNetwork.Into(job);
        if (settings.Keys.Contains(Key))
        {
            decisions.Add($"The model learns on the pretrained network {OwnNetwork.FileName}, because of --set {Key}.");
            return network.Lack is { } missing
                ? throw new ModelMismatchException($"--set {Key}: {missing}. Install the tool again, or name a network with --model")
                : pretrained;
        }

        if (!job.PredictsInput && pictures >= PictureModel.NetworkFrom)
        {
            return null;
        }

        var least = job.PredictsInput ? GoodPartsFrom : ClassesFrom;
        if (ReasonAgainst(pretrained) is { } reason)
        {
            decisions.AddRange(pictures < least ? [] : [$"The pretrained network is not used, because {reason}."]);
            return null;
        }

        if (pictures < least)
        {
            decisions.Add(
                $"With {pictures} pictures, the model takes their texture. From {least} on, it takes a pretrained network. "
                    + $"To use that now, add --set {Key}={LastLayers.Solved}"
            );
            return null;
        }

        decisions.Add(
            $"The model learns {(job.PredictsInput ? "how each place of a good part looks" : "the classes")} on the pretrained network "
                + $"{OwnNetwork.FileName}. For a smaller and faster model on the texture, add --set model.kind="
                + (job.PredictsInput ? "mlp" : ModelSpec.TreesKind)
        );
        return pretrained;
    }

    private string? ReasonAgainst(JobOutline pretrained) =>
        settings.Keys.FirstOrDefault(IsOfOthers) is { } key ? $"--set {key} is a setting of another model"
        : settings.TryRead(pretrained) is null ? "its last layer cannot be solved with these settings"
        : network.Lack is { } lack ? $"{lack}. Install the tool again"
        : null;

    private static bool IsOfOthers(string key) =>
        key is not ("training.threads" or "training.runtime")
        && (key.Split('.').Any(s_ofOthers.Contains) || PictureModel.IsOfNetworks(key));
}
