using System.Security.Cryptography;
using FlameEdge.Collaborative.Results;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Sites;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The ONNX file of a Canoe site.</summary>
/// <param name="Name"><see cref="Predictor"/> or <see cref="Network"/>; null if the site's model has no ONNX form.</param>
/// <param name="Content">The file's bytes.</param>
/// <param name="Lack">Why the site has no predictor; null if it has one.</param>
internal sealed record SiteFile(string? Name, byte[]? Content, string? Lack)
{
    /// <summary>The file that takes rows as they are measured.</summary>
    public const string Predictor = "predictor.onnx";

    /// <summary>The file that takes rows as the site got them.</summary>
    public const string Network = "model.onnx";

    /// <summary>Builds the file. If the model cannot be written, the result has the reason and the job does not fail.</summary>
    public static SiteFile Of(JobSpec job, SiteResult result)
    {
        byte[]? network = null;
        try
        {
            network = SiteGraph.Of(result.Site, result.SampleShape, ReopenOf(job, result));
            if (result.Description is not { } description)
            {
                return new(Network, network, "its rows have no description");
            }

            var batches = (int)Math.Min(result.Summary.Batches, int.MaxValue);
            string[] ahead =
            [
                .. result.Summary.Borrowed.Where(static loan => loan.NotTested == true).SelectMany(static loan => loan.InUse),
            ];
            var origin = new ModelOrigin(job.Name.Value, batches, Convert.ToHexStringLower(SHA256.HashData(network)))
            {
                NotTested = ahead is [] ? null : ahead,
            };
            return new(Predictor, PredictorModel.Of(network, description, LossKind.CrossEntropy, origin), null);
        }
        catch (ModelMismatchException error)
        {
            return new(network is null ? null : Network, network, error.Message);
        }
    }

    private static Func<OnnxTrainer>? ReopenOf(JobSpec job, SiteResult result) =>
        job.Model is { NeedsModule: false } model && result.Site is Collaborative.Site site
            ? () => (OnnxTrainer)new OnnxEngine().Open(model, result.SampleShape, site.Ensemble.Model.ClassCount, new())
            : null;
}
