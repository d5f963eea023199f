using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>
/// The ONNX files of a learned model: <c>model.onnx</c>, the bare network, and <c>predictor.onnx</c>, which takes rows as they are
/// measured.
/// </summary>
/// <param name="Network">The content of <c>model.onnx</c>; null if no ONNX network can be made from the values.</param>
/// <param name="Predictor">
/// The content of <c>predictor.onnx</c>; null if the data have no description, or the network takes other rows.
/// </param>
/// <param name="Notes">Reasons for missing files and warnings about the others, one line each.</param>
internal sealed record ModelFiles(byte[]? Network, byte[]? Predictor, IReadOnlyList<string> Notes)
{
    private const string NoLimit =
        "a predictor gives errors without a limit, because no scored rows have set one; add holdOut: 20% to the dataset";

    private const string KeptLimit =
        "predictor.onnx keeps its own limit; to let these pictures set a new one, score the model.onnx beside it";

    /// <summary>The limit of an autoencoder, from the scores of its last round; null for other models.</summary>
    public static double? LimitOf(IReadOnlyList<RoundResult> rounds) => rounds is [.., { Numbers: [var score] }] ? score.Limit : null;

    /// <summary>The warnings about a predictor, one line each.</summary>
    public static IReadOnlyList<string> WarningsOf(DataDescription description, ModelOrigin origin) =>
        [.. InputPrecision.Warnings(description), .. description.PredictsInput && origin.Limit is null ? [NoLimit] : Array.Empty<string>()];

    /// <summary>Builds the files of a job that has only scored a file. A given <c>predictor.onnx</c> stays as it is.</summary>
    public static ModelFiles Of(JobSpec job, DataDescription? description, ScoredFile file, ModelOrigin origin)
    {
        var made = Of(job, description is null ? null : file.Describe(description), file.Export(), default, origin);
        return file.Predictor is { } given ? new(made.Network, given, file.GivesMap ? [KeptLimit] : []) : made;
    }

    /// <summary>Builds the files. If a model cannot be written, the result has a note and the job does not fail.</summary>
    /// <param name="job">The job. Its model file must exist at the job's path.</param>
    /// <param name="description">The description of the job's data; null if its workers agreed on none.</param>
    /// <param name="network">The network as its engine exported it; null if the engine exports none.</param>
    /// <param name="parameters">The learned values, as <c>model.parameters</c> holds them.</param>
    /// <param name="origin">The job and run that produced the model.</param>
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
                    WarningsOf(description, origin)
                );
        }
        catch (Exception error) when (error is ModelMismatchException or PayloadException)
        {
            return WithoutPredictor(network, error);
        }
    }

    /// <summary>Builds only the predictor, which takes much less memory.</summary>
    public static ModelFiles OnlyPredictor(
        JobSpec job,
        DataDescription description,
        IOnnxNetwork trainer,
        ReadOnlySpan<float> values,
        ModelOrigin origin
    )
    {
        try
        {
            return new(null, PredictorModel.Of(trainer, values, description, job.Training.Loss, origin), []);
        }
        catch (Exception error) when (error is ModelMismatchException or PayloadException)
        {
            return WithoutPredictor(null, error);
        }
    }

    private static ModelFiles WithoutPredictor(byte[]? network, Exception why) => new(network, null, [$"no predictor.onnx: {why.Message}"]);
}
