using FlameEdge.Cli.Maps;
using FlameEdge.Data.Loading;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.Run.GoodParts;

/// <summary>Tries a new model of good parts on the test folders of its sites, as <c>model predict</c> would.</summary>
internal sealed class PartTrial(IReadOnlyList<PartFolders> sites)
{
    /// <summary>Writes how many defects the predictor in this file finds, and how many good parts it marks.</summary>
    public void Show(TextWriter output, string model)
    {
        if (sites.All(static site => site.Tests.Count == 0))
        {
            output.WriteLine("The model was not tried on defects. To count them, predict a folder with subfolders such as good and crack.");
            return;
        }

        using var predictor = Predictor.Open(model);
        var marked = new MarkedFiles();
        var maps = new RunMaps(predictor, "test");
        foreach (var (site, test) in sites.SelectMany(static site => site.Tests, static (site, test) => (site, test)))
        {
            try
            {
                output.WriteLine(
                    $"{test}: {Count(predictor, site, test, marked, maps, output) ?? "not counted, because the model has no limit"}"
                );
            }
            catch (DatasetException fault)
            {
                // The model is learned and written, so the run has not failed.
                output.WriteLine($"warning: {test} is not counted: {fault.Message}");
            }
        }

        foreach (var line in marked.Lines(sites.SelectMany(static site => site.Usual)))
        {
            output.WriteLine(line);
        }

        maps.Save(output, Path.GetDirectoryName(model) ?? string.Empty);
    }

    private static string? Count(Predictor predictor, PartFolders site, string test, MarkedFiles marked, RunMaps maps, TextWriter output)
    {
        var files = MeasuredSamples.Read(test, predictor.Description);
        foreach (var warning in files.Warnings)
        {
            output.WriteLine(warning);
        }

        var prediction = new FilePrediction(predictor, files);
        prediction.Standardize(predictor.Description.Standardize == "local" ? site.Learned : null, given: null);
        var above = site.ClassAbove(test);
        foreach (var (at, row) in prediction.Rows().Index())
        {
            if (row.IsUnusual is { } isUnusual && prediction.FileOf(at) is { } file)
            {
                marked.Add(file with { Class = above ?? file.Class, IsForScoring = true }, isUnusual);
                maps.Offer(above ?? file.Class ?? string.Empty, file.Path, row);
            }
        }

        return prediction.UnusualRows;
    }
}
