using FlameEdge.Cli.Maps;
using FlameEdge.Data.Loading;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run.GoodParts;

/// <summary>Saves the maps of the most unusual held-out pictures. These set the limit, so a defect among them hides others.</summary>
internal static class HeldOutMaps
{
    private const string PredictorFile = "predictor.onnx";

    // The network runs once more for each, which takes a few seconds for so many.
    private const int MaxPictures = 200;

    /// <summary>Replaces the maps of an earlier run. The model is already written, so a fault gives only a warning.</summary>
    public static void Save(TextWriter output, JobSpec job, string folder, RunResults results, CancellationToken cancellationToken)
    {
        if (!results.Files.Contains(PredictorFile))
        {
            return;
        }

        try
        {
            MapFolder.Clear(Path.Join(folder, RunMaps.Folder));
            if (results.Results is [{ Rounds: [.., { Numbers: [{ IsOfPatches: true }] }] }])
            {
                Draw(output, job, folder, cancellationToken);
            }
        }
        catch (FlameEdgeException fault)
        {
            output.WriteLine($"warning: no maps of held-out pictures are saved: {fault.Message}");
        }
    }

    private static void Draw(TextWriter output, JobSpec job, string folder, CancellationToken cancellationToken)
    {
        var pictures = job.Datasets.Values.SelectMany(dataset => ScoredIn(job, dataset)).DistinctBy(static one => one.Path).ToList();
        if (pictures.Count == 0)
        {
            output.WriteLine("No maps are saved, because no held-out picture is on this machine. Draw them with model predict --maps.");
            return;
        }

        using var predictor = Predictor.Open(Path.Join(folder, PredictorFile));
        if (predictor.NeedsMeanAndDeviation)
        {
            output.WriteLine("No maps are saved, because the model has 'standardize: local'. Draw them with model predict --maps.");
            return;
        }

        var maps = new RunMaps(predictor, "held-out");
        var count = Math.Min(pictures.Count, MaxPictures);
        foreach (var (site, path) in Enumerable.Range(0, count).Select(at => pictures[(int)((long)at * pictures.Count / count)]))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (Predicted(predictor, path) is { } row)
            {
                maps.Offer(site, path, row);
            }
        }

        maps.Save(output, folder);
        output.WriteLine(
            count < pictures.Count ? $"They are chosen from {count} of {pictures.Count}. {MapPicture.Legend}" : MapPicture.Legend
        );
    }

    // The choice of HoldOut.Cut, made from the names alone, so that the learned pictures are not decoded again.
    private static IEnumerable<(string Site, string Path)> ScoredIn(JobSpec job, DatasetSpec dataset)
    {
        var isEvaluation = job.Evaluation == dataset.Id;
        if (
            dataset.Source is not { Format: SampleFormats.Pictures } source
            || (!isEvaluation && (job.Evaluation is not null || dataset.HoldOut == 0))
            || !source.Paths.All(Path.Exists)
        )
        {
            return [];
        }

        var files = ClassFolder.Of(source.Folder, source.Paths, source.Format).Files;
        var scored =
            isEvaluation ? files
            : files.CountBy(static file => file.IsForScoring).Count() > 1 ? files.Where(static file => file.IsForScoring)
            : files.TakeLast(Math.Max(1, (int)(dataset.HoldOut * files.Count)));
        return scored.Select(file => (dataset.Id.Value, file.Path));
    }

    // Null for a damaged picture, which the run has named already.
    private static PredictedRow? Predicted(Predictor predictor, string path)
    {
        try
        {
            return new FilePrediction(predictor, MeasuredSamples.Read(path, predictor.Description)).Rows().First();
        }
        catch (DatasetException)
        {
            return null;
        }
    }
}
