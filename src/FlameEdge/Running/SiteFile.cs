using System.Security.Cryptography;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Results;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Modules;
using FlameEdge.Onnx.Predicting.Sites;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The model file of a Canoe site.</summary>
/// <param name="Name">One of <see cref="Names"/>; null if the site's model cannot be written.</param>
/// <param name="Content">The file's bytes.</param>
/// <param name="Lack">Why the site has no predictor; null if it has one.</param>
internal sealed record SiteFile(string? Name, byte[]? Content, string? Lack)
{
    /// <summary>The file that takes rows as they are measured.</summary>
    public const string Predictor = "predictor.onnx";

    /// <summary>The file that takes rows as the site got them.</summary>
    public const string Network = "model.onnx";

    private const string NoDescription = "its rows have no description";

    /// <summary>All names that a site's file can have. The last is for a Torch module.</summary>
    public static IReadOnlyList<string> Names => [Predictor, Network, OwnModel.ResultFile];

    /// <summary>Builds the file. If the model cannot be written, the result has the reason and the job does not fail.</summary>
    public static SiteFile Of(JobSpec job, SiteResult result)
    {
        if (result.Site is Site { Ensemble.Model: OwnNetwork own } site && ModuleTensors.Whole(job.Model, own.Trainer) is { } tensors)
        {
            var weights = new SiteWeights(site, tensors);
            var about = ModuleMetadata.Of(result.Description, LossKind.CrossEntropy, OriginOf(job, result, weights.ToBytes([])));
            return new(OwnModel.ResultFile, weights.ToBytes(about), result.Description is null ? NoDescription : null);
        }

        byte[]? network = null;
        try
        {
            network = SiteGraph.Of(result.Site, result.SampleShape, ReopenOf(job, result));
            return result.Description is { } description
                ? new(Predictor, PredictorModel.Of(network, description, LossKind.CrossEntropy, OriginOf(job, result, network)), null)
                : new(Network, network, NoDescription);
        }
        catch (ModelMismatchException error)
        {
            return new(network is null ? null : Network, network, error.Message);
        }
    }

    private static ModelOrigin OriginOf(JobSpec job, SiteResult result, byte[] network)
    {
        var batches = (int)Math.Min(result.Summary.Batches, int.MaxValue);
        string[] ahead = [.. result.Summary.Borrowed.Where(static loan => loan.NotTested == true).SelectMany(static loan => loan.InUse)];
        return new(job.Name.Value, batches, Convert.ToHexStringLower(SHA256.HashData(network))) { NotTested = ahead is [] ? null : ahead };
    }

    private static Func<OnnxTrainer>? ReopenOf(JobSpec job, SiteResult result) =>
        job.Model is { NeedsModule: false } model && result.Site is Site site
            ? () => (OnnxTrainer)new OnnxEngine().Open(model, result.SampleShape, site.Ensemble.Model.ClassCount, new())
            : null;
}
