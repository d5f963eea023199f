using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Declared;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Rules;

/// <summary>Gives the user's network a new last layer, if it has other outputs than the data have classes.</summary>
internal sealed class PretrainedRule : IPlanRule
{
    // Stands for a size that the file leaves open. Pictures get at most this size by default.
    private const int OpenSize = 96;

    /// <summary>The size of pictures for a survey. The classes do not depend on it, and small pictures are decoded sooner.</summary>
    public static Lazy<IReadOnlyList<int>?> SmallPicture { get; } = new([1, 8, 8]);

    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken) => Fit(draft, isBuiltIn: static _ => false);

    /// <summary>Applies the rule to data of any format. A network that knows all classes keeps its outputs.</summary>
    /// <param name="isBuiltIn">True for a file that begins with the tool's own network.</param>
    public static void Fit(PlanDraft draft, Func<ModelSpec, bool> isBuiltIn)
    {
        var (job, request) = (draft.Outline, draft.Request);
        if (
            job is not { Model: { Kind: "onnx", LastLayer: null }, PredictsNumbers: false, PredictsInput: false }
            || draft.Settings.Changes is { HasModel: true }
            || draft.TryRead() is not { Model: { Kind: "onnx", NewLastLayer: null, IsOnlyScored: false } model } read
        )
        {
            return;
        }

        if (model.LastLayer is not null)
        {
            draft.Outline = job with { LastLayerInputs = LastLayer.InputsOf(model) };
            return;
        }

        // Gradient steps at the usual rate would ruin a model that was solved on the tool's network.
        var isOwn = request.ModelFile?.Described is not { IsPredictor: true } && isBuiltIn(model);
        if (
            (model.Classes ?? ClassCountOf(read, request.Loader, isOwn ? null : request.ModelFile?.Described)) is not (> 1 and var classes)
            || (LastLayer.Fits(model, classes) && !isOwn)
        )
        {
            return;
        }

        job = job with { KeepsScale = job.KeepsScale || isOwn };
        var lacks = isOwn
            ? $"{Path.GetFileName(model.Path)} holds the tool's network, and gets a new last layer from these pictures alone"
            : $"{Path.GetFileName(model.Path)} has no last layer for {classes} classes, so it gets a new one";
        var solved = job.WithLastLayer(LastLayers.Solved);
        var reason = ReasonForSteps(draft, solved, classes);
        var how = reason is null ? "It is solved from sums in one round" : $"It takes gradient steps on scaled features, because {reason}";
        draft.Decisions.Add(new($"{lacks}. {how}. To train more layers, ", new("model.trainLast", "N")));
        draft.Outline = reason is null
            ? solved
            : (job with { LastLayerInputs = LastLayer.InputsOf(model) }).WithLastLayer(LastLayers.Scaled);
    }

    // No reader checks whether a program's changes suit a solved layer.
    private static string? ReasonForSteps(PlanDraft draft, JobOutline solved, int classes) =>
        draft.Request.IsCanoe ? "Canoe's sites need them"
        : draft.Settings.Changes is { Keys.Count: > 0 } or { KeepsTrainers: true }
        || draft.Settings.TryRead(solved) is not { Model: { } model } valid
            ? $"{draft.Request.Remedies.NameOf(RequestPart.Settings)} needs them"
        : !CanSolve(model, classes, valid.Training) ? "this network gives no fixed features to solve it from"
        : null;

    // Only the engine knows whether the layers before the new one give each row its features on their own.
    private static bool CanSolve(ModelSpec model, int classes, TrainingSpec training)
    {
        var engine = new OnnxEngine();
        if (((IModelInputs)engine).SampleOf(model) is not [_, ..] sample)
        {
            return false;
        }

        try
        {
            engine.Open(model, [.. sample.Select(static size => size > 0 ? size : OpenSize)], classes, training).Dispose();
            return true;
        }
        catch (ModelMismatchException)
        {
            return false;
        }
    }

    // Null if the files cannot be read. The run then reports why. Also null if the model file knows all their classes.
    private static int? ClassCountOf(JobSpec job, DatasetLoader loader, DescribedFile? file)
    {
        List<DataReport> reports = [];
        foreach (var dataset in job.Datasets.Values.Where(static dataset => dataset.Source is not null))
        {
            if (Try(() => loader.Survey(dataset with { HoldOut = 0, ModelSample = SmallPicture })) is { } report)
            {
                reports.Add(report);
            }
        }

        return
            reports.Count > 0
            && Try(() => DataDescription.Of(reports)) is { Measured: null, PredictsInput: false } all
            && (file is null || new FileMatch(file, all, reports).LackOfOutputs() is not null)
            ? all.Count
            : null;
    }

    private static T? Try<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (DatasetException)
        {
            return null;
        }
    }
}
