using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Declared;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Fits the network of <c>--model</c> to the classes of the files.</summary>
internal static class PretrainedNetwork
{
    // Stands for a size that the file leaves open. Pictures get at most this size by default.
    private const int OpenSize = 96;

    /// <summary>The size of pictures for a survey. The classes do not depend on it, and small pictures are decoded sooner.</summary>
    public static Lazy<IReadOnlyList<int>?> SmallPicture { get; } = new([1, 8, 8]);

    /// <summary>The job with a new last layer, if the network has other outputs than the files have classes.</summary>
    /// <param name="request">Has what the network's file records. A network that knows all classes keeps its outputs.</param>
    /// <param name="decisions">Gets a line if the job is changed.</param>
    public static JobOutline Fit(JobOutline job, CsvRequest request, GivenSettings settings, KindCatalog kinds, List<string> decisions)
    {
        if (!request.IsBeforeSolving && Path.GetFileName(job.Model.Path) == OwnNetwork.FileName)
        {
            // A copy of the tool's network also scales its pixels itself.
            job = job.PredictsInput ? WithLastLayer(job, LastLayers.Solved) : job;
            job = job with { KeepsScale = true };
        }

        if (
            job is not { Model: { Kind: "onnx", LastLayer: null }, PredictsNumbers: false, PredictsInput: false }
            || settings.TryRead(job, kinds) is not { Model: { Kind: "onnx", NewLastLayer: null, IsOnlyScored: false } model } read
        )
        {
            return job;
        }

        if (model.LastLayer is not null)
        {
            return job with { LastLayerInputs = LastLayer.InputsOf(model) };
        }

        // Gradient steps at the usual rate would ruin a model that was solved on the tool's network.
        var isOwn = job.Format == SampleFormats.Pictures && request.Model?.Described is not { IsPredictor: true } && OwnNetwork.IsIn(model);
        if (
            (model.Classes ?? ClassCountOf(read, request.Loader, isOwn ? null : request.Model?.Described)) is not (> 1 and var classes)
            || (LastLayer.Fits(model, classes) && !isOwn)
        )
        {
            return job;
        }

        job = job with { KeepsScale = job.KeepsScale || isOwn };
        var lacks = isOwn
            ? $"{Path.GetFileName(model.Path)} holds the tool's network, and gets a new last layer from these pictures alone"
            : $"{Path.GetFileName(model.Path)} has no last layer for {classes} classes, so it gets a new one";
        if (request.IsBeforeSolving)
        {
            decisions.Add($"{lacks}, and only that one learns.");
            return job with { Model = job.Model with { NewLastLayer = true, TrainLast = 1 } };
        }

        var solved = WithLastLayer(job, LastLayers.Solved);
        var reason =
            request.IsCanoe ? "Canoe's sites need them"
            : settings.TryRead(solved, kinds) is not { Model: { } solvedModel } valid ? "a value of --set needs them"
            : !CanSolve(solvedModel, classes, valid.Training) ? "this network gives no fixed features to solve it from"
            : null;
        var how = reason is null ? "It is solved from sums in one round" : $"It takes gradient steps on scaled features, because {reason}";
        decisions.Add($"{lacks}. {how}. To train more layers, add --set model.trainLast=N");
        return reason is null ? solved : WithLastLayer(job with { LastLayerInputs = LastLayer.InputsOf(model) }, LastLayers.Scaled);
    }

    /// <summary>The job with one of <see cref="LastLayers"/>. No other layer learns.</summary>
    public static JobOutline WithLastLayer(JobOutline job, string kind) =>
        job with
        {
            Model = job.Model with { LastLayer = kind, TrainLast = kind == LastLayers.Scaled ? 1 : null },
        };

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
