using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Onnx.Declared;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Fits the network of <c>--model</c> to the classes of the files.</summary>
internal static class PretrainedNetwork
{
    /// <summary>The size of pictures for a survey. The classes do not depend on it, and small pictures are decoded sooner.</summary>
    public static Lazy<IReadOnlyList<int>?> SmallPicture { get; } = new([1, 8, 8]);

    /// <summary>The job with a new last layer, if the network has other outputs than the files have classes.</summary>
    /// <param name="file">What the network's file records. A network that knows all classes keeps its outputs.</param>
    /// <param name="decisions">Gets a line if the job is changed.</param>
    public static CsvJob Fit(CsvJob job, DescribedFile? file, GivenSettings settings, KindCatalog kinds, List<string> decisions)
    {
        if (
            job is not { Model.Kind: "onnx", PredictsNumbers: false, PredictsInput: false }
            || settings.TryRead(job, kinds) is not { Model: { Kind: "onnx", NewLastLayer: null, IsOnlyScored: false } model } read
            || (model.Classes ?? ClassCountOf(read, file)) is not (> 1 and var classes)
            || LastLayer.Fits(model, classes)
        )
        {
            return job;
        }

        decisions.Add(
            $"{Path.GetFileName(model.Path)} has no last layer for {classes} classes, so it gets a new one, and only that one learns. "
                + "To train more layers, add --set model.trainLast=N"
        );
        return job with { Model = job.Model with { NewLastLayer = true, TrainLast = 1 } };
    }

    // Null if the files cannot be read. The run then reports why. Also null if the model file knows all their classes.
    private static int? ClassCountOf(JobSpec job, DescribedFile? file)
    {
        var loader = new DatasetLoader();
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
