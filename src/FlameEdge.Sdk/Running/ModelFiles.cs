using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The ONNX files of a learned model: <c>model.onnx</c>, the bare network, and <c>predictor.onnx</c>, which takes rows as they are measured.</summary>
/// <param name="Network">The content of <c>model.onnx</c>; null where no ONNX network can be made of the values.</param>
/// <param name="Predictor">The content of <c>predictor.onnx</c>; null where the data have no description, or the network takes other rows.</param>
/// <param name="Notes">Why a file is missing, and what a user of the others should know; a line each.</param>
internal sealed record ModelFiles(byte[]? Network, byte[]? Predictor, IReadOnlyList<string> Notes)
{
    /// <summary>Makes the files. A model that cannot be written is no fault of the job that learned it.</summary>
    /// <param name="job">The job; its model's file lies where the job says.</param>
    /// <param name="description">The job's data; null where its workers agreed on none.</param>
    /// <param name="network">The network as its engine exported it; null where the engine exports none.</param>
    /// <param name="parameters">The learned values, as <c>model.parameters</c> holds them.</param>
    /// <param name="origin">Where the model comes from.</param>
    public static ModelFiles Of(
        JobSpec job,
        DataDescription? description,
        byte[]? network,
        ReadOnlyMemory<byte> parameters,
        ModelOrigin origin
    )
    {
        if (description is null)
        {
            return new(network, null, []);
        }

        try
        {
            var forward = network
                ?? (job.Model is { } model ? ForwardModel.Of(job, model, description.SampleShape, description.Count, parameters) : null);
            return forward is null
                ? new(null, null, [])
                : new(
                    PredictorModel.Describe(forward, description, origin),
                    PredictorModel.Of(forward, description, job.Training.Loss, origin),
                    InputPrecision.Warnings(description)
                );
        }
        catch (Exception error) when (error is ModelMismatchException or PayloadException)
        {
            return new(network, null, [$"no predictor.onnx: {error.Message}"]);
        }
    }
}
