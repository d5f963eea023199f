using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Models.Declared;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Onnx.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>Applies <see cref="MessageSizes"/> before a job starts. The top aggregator checks a model whose size only it knows.</summary>
internal static class JobSizes
{
    // A smaller ONNX file fits with each optimizer, even with one byte for a value. It need not be read again.
    private const long SmallFileBytes = 64_000_000;

    /// <summary>Refuses a job whose messages would be too large.</summary>
    /// <param name="data">The description of the job's data; null if they are not known here.</param>
    /// <exception cref="ModelMismatchException">A message would be too large, or the model cannot be read.</exception>
    public static void Require(JobSpec job, MessageRoute route, DataDescription? data = null)
    {
        if (job.Model is { } model && ValuesOf(model, data) is { } values)
        {
            new MessageSizes(job, route).Require(values);
        }
    }

    private static long? ValuesOf(ModelSpec model, DataDescription? data)
    {
        if (model.IsOnlyWeights)
        {
            using var own = File.Exists(model.Path) ? OwnModel.Open(model) : null;
            return own?.Layout.Length;
        }

        if (DeclaredModel.IsDeclared(model))
        {
            return (model.Input ?? data?.SampleShape, model.Classes ?? data?.Count) is ({ } shape, { } classes)
                ? DeclaredModel.Of(model, shape, classes).Layout.Length
                : null;
        }

        return
            model is { Kind: "onnx", Method.Learns: true, IsSolved: false, RenewsLastLayer: false, Path: { } path }
            && new FileInfo(path) is { Exists: true, Length: > SmallFileBytes }
            ? FileModel.LearnedValues(model)
            : null;
    }
}
