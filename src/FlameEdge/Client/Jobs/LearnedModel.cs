using System.Buffers;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Modules;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Running;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>The model files of a job, built from its document and its last snapshot.</summary>
/// <param name="Parameters">The content of <c>model.parameters</c>.</param>
/// <param name="Files">The ONNX files.</param>
internal sealed record LearnedModel(ReadOnlyMemory<byte> Parameters, ModelFiles Files)
{
    /// <summary>The content of <c>model.safetensors</c>; null unless the model is an own loop's or a Torch module.</summary>
    public byte[]? Weights { get; private init; }

    /// <summary>Builds the model files.</summary>
    /// <param name="document">The job; null if the controller names none.</param>
    /// <param name="snapshot">The snapshot with the learned values.</param>
    /// <param name="fetch">Reads a file that the document names.</param>
    /// <exception cref="TopologyException">The job does not describe its model completely.</exception>
    /// <exception cref="ModelMismatchException">The values belong to another model.</exception>
    public static Task<LearnedModel> OfAsync(
        JobDocument? document,
        ReadOnlyMemory<byte> snapshot,
        Func<string, Task<ReadOnlyMemory<byte>>> fetch
    ) => BuildAsync(document, snapshot, fetch, isOnlyPredictor: false);

    /// <summary>Builds the file that agents use to classify live data.</summary>
    /// <inheritdoc cref="MakeModel"/>
    public static async Task<ReadOnlyMemory<byte>> PredictorAsync(
        JobDocument? document,
        ReadOnlyMemory<byte> snapshot,
        Func<string, Task<ReadOnlyMemory<byte>>> fetch
    )
    {
        var learned = await BuildAsync(document, snapshot, fetch, isOnlyPredictor: true);
        return learned.Files.Predictor
            ?? learned.Weights
            ?? throw new ModelMismatchException(
                learned.Files.Notes is [var why, ..]
                    ? why
                    : "its workers agreed on no description of their data, so no predictor.onnx can be made"
            );
    }

    private static async Task<LearnedModel> BuildAsync(
        JobDocument? document,
        ReadOnlyMemory<byte> snapshot,
        Func<string, Task<ReadOnlyMemory<byte>>> fetch,
        bool isOnlyPredictor
    )
    {
        if (document is null || PatternFilling.Example(document.Text) is not { Model: { } model } job)
        {
            throw new TopologyException(
                "the controller did not report which model this is; use `flame-edge model export` with the job's file"
            );
        }

        if (model.HasNoPredictor && isOnlyPredictor)
        {
            throw new ModelMismatchException(OwnModel.NoPredictor);
        }

        // A module's checkpoint is enough, so its first weights may stay on the gateways.
        if (model.Path is not { } path || (model.NeedsModule && !document.Files.ContainsKey(Path.GetRelativePath("/", path))))
        {
            return model.NeedsModule ? OfModule(job, model with { Path = null }, snapshot) : Of(job, model, snapshot, isOnlyPredictor);
        }

        var file = Path.Combine(Directory.CreateTempSubdirectory("flame-edge-").FullName, "model.onnx");
        try
        {
            // The controller reads paths as if they started at the root.
            var hash = document.Files.GetValueOrDefault(Path.GetRelativePath("/", path))
                ?? throw new TopologyException($"the model's file '{path[1..]}' was not sent with the job: it is on the gateways");
            DurableFile.Write(file, new ReadOnlySequence<byte>(await fetch(hash)));
            var local = model with { Path = file };
            return model.IsOnlyWeights ? OfWeights(job, local, snapshot)
                : model.NeedsModule ? OfModule(job, local, snapshot)
                : OfFile(job, local, snapshot, isOnlyPredictor);
        }
        finally
        {
            Directory.Delete(Path.GetDirectoryName(file)!, recursive: true); // The file is in the temporary folder that was created above.
        }
    }

    private static LearnedModel OfWeights(JobSpec job, ModelSpec model, ReadOnlyMemory<byte> snapshot)
    {
        using var own = OwnModel.Open(model);
        var learned = RunSnapshot.ModelOf(snapshot, job, own.Layout);
        var parameters = new ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(learned.Layout, learned.Values, parameters);
        using var weights = new MemoryStream();
        own.Write(weights, learned.Values);
        return new(parameters.WrittenMemory, new(null, null, [])) { Weights = weights.ToArray() };
    }

    private static LearnedModel OfModule(JobSpec job, ModelSpec model, ReadOnlyMemory<byte> snapshot)
    {
        var tensors = RunSnapshot.ModuleOf(snapshot)
            ?? throw new ModelMismatchException(
                $"an aggregator before 0.5.0 has stored no names for the tensors of the module '{model.Module}'; run the job again"
            );
        using var start = model.Path is { } path ? WeightFiles.Open(path, DataFolder.Everywhere) : null;
        var learned = RunSnapshot.ModelOf(snapshot, job, tensors.ToLayout());
        var module = new ModuleModel(start is null ? tensors : tensors.CompletedFrom(start), learned);
        var (round, description) = RunSnapshot.OriginOf(snapshot);
        var origin = OriginOf(job, snapshot, learned, round, description);
        var parameters = new ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(learned.Layout, learned.Values, parameters);
        using var weights = new MemoryStream();
        module.Write(weights, ModuleMetadata.Of(description, job.Training.Loss, origin));
        return new(parameters.WrittenMemory, new(null, null, module.Note is { } note ? [note] : [])) { Weights = weights.ToArray() };
    }

    private static ModelOrigin OriginOf(
        JobSpec job,
        ReadOnlyMemory<byte> snapshot,
        ParameterSet learned,
        int round,
        DataDescription? rows
    ) =>
        new(job.Name.Value, round, learned.ContentHash())
        {
            Limit = rows is { PredictsInput: true } ? ModelFiles.LimitOf(RunSnapshot.RoundsOf(snapshot)) : null,
        };

    private static LearnedModel OfFile(JobSpec job, ModelSpec model, ReadOnlyMemory<byte> snapshot, bool isOnlyPredictor)
    {
        try
        {
            return Of(job, model, snapshot, isOnlyPredictor);
        }
        catch (ModelMismatchException)
        {
            // An older version may have begun the run, with fewer tensors.
            return Of(job, model with { HasFormerTensors = true }, snapshot, isOnlyPredictor);
        }
    }

    private static LearnedModel Of(JobSpec job, ModelSpec model, ReadOnlyMemory<byte> snapshot, bool isOnlyPredictor)
    {
        var (round, description) = RunSnapshot.OriginOf(snapshot);
        if ((description?.SampleShape ?? model.Input, description?.Count ?? model.Classes) is not ({ } shape, { } classes))
        {
            throw new TopologyException(
                "the job does not specify the model's shape, and its data is on the gateways: "
                    + $"give model.input{(model.Classes is null ? " and model.classes" : "")}, "
                    + "or use `flame-edge model export` with the job's file and data"
            );
        }

        using var trainer = Features.OpenWithoutEngine(model, shape, classes, job.Training)
            ?? new OnnxEngine().Open(model, shape, classes, job.Training);

        // A job that only scores stores no state of its optimizer.
        var learned = RunSnapshot.ModelOf(snapshot, model.Method.Learns ? job : job with { Optimizer = new() }, trainer.Layout);
        var origin = OriginOf(job, snapshot, learned, round, description);
        if (isOnlyPredictor && description is not null && trainer is IOnnxNetwork network)
        {
            return new(default, ModelFiles.OnlyPredictor(job, description, network, learned.Values, origin));
        }

        var parameters = new ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(learned.Layout, learned.Values, parameters);
        var values = parameters.WrittenMemory;
        return new(
            values,
            trainer is ScoredFile file
                ? ModelFiles.Of(job, description, file, origin)
                : ModelFiles.Of(job, description, ForwardModel.Of(job, model, shape, classes, values), values, origin)
        );
    }
}
