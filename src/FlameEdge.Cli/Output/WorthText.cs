using System.Text.Json;
using FlameEdge.Agent.Running;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Output;

/// <summary>Writes the assessment of a model at the end of a run: a rare class, the features that trees used, and doubts.</summary>
internal static class WorthText
{
    private const int MaxFeatures = 5;

    // A class is rare if its rows are fewer than this fraction of the mean rows per class.
    private const double RareShare = 0.5;
    private const string OnDevices = "Are these known when you predict? If not, remove them from the datasets.";

    /// <summary>Writes the lines for a run on this machine.</summary>
    public static void Write(TextWriter output, JobSpec job, JobResult result)
    {
        WriteRareClass(output, result.Rounds is [.., var last] ? last.Matrix : null);
        WriteWeights(output, job.Rounds.Count == 0 ? null : result.Data?.GetProperty("description"));
        var hasWindows = result.Data?.GetProperty("description").TryGetProperty("window", out _) == true;
        WriteImportance(output, result.Importance, Advice(job, hasWindows));
        foreach (var doubt in result.Doubts ?? [])
        {
            output.WriteLine($"warning: {PlainText.Of(doubt)}");
        }
    }

    /// <summary>Writes the lines for a job on a fleet. The doubts of such a job are part of its status reason.</summary>
    public static void Write(TextWriter output, ConfusionMatrix? matrix, IReadOnlyList<FeatureShare>? importance)
    {
        WriteRareClass(output, matrix);

        // The features of a picture or a clip are always known.
        var isOfMedia =
            importance is [{ Feature: var first }, ..]
            && (Texture.Names.Contains(first) || first.StartsWith("channel ", StringComparison.Ordinal));
        WriteImportance(output, importance, isOfMedia ? null : OnDevices);
    }

    /// <summary>Advice on how to remove a feature from the job; null if the job's data has no columns.</summary>
    internal static string? Advice(JobSpec job, bool hasWindows)
    {
        var sources = job.Datasets.Values.Select(static dataset => dataset.Source).OfType<SourceSpec>().ToList();
        if (sources.Exists(static source => source.Format != "csv"))
        {
            return null;
        }

        // A forecast from the label's own values uses only what is known.
        if (
            sources is [_, ..]
            && sources.TrueForAll(static one => one is { LearnsChange: true, Features: [var only] } && only.Column == one.Label)
        )
        {
            return null;
        }

        var remedy =
            sources.Count == 0
                ? hasWindows
                    ? "remove them from the fields of the telemetry"
                    : "remove them from the datasets"
                : sources.Exists(static source => source.Features.Count > 0)
                    ? "remove them from features"
                    : "list them under ignore";
        var question = hasWindows
            ? "Each name begins with its column. Are these columns known when you predict?"
            : "Are these known when you predict?";
        var lags = sources.Exists(static source => source is { Lags.Count: > 0, HasHistory: false })
            ? " To leave out an older value of the label, change lags."
            : "";
        var ahead = sources.Exists(static source => source.Ahead is not null) ? "The label's name here means its present value. " : "";
        return $"{ahead}{question} If not, {remedy}.{lags}";
    }

    private static void WriteRareClass(TextWriter output, ConfusionMatrix? matrix)
    {
        if (matrix is null || RareClassesOf(matrix).MinBy(static one => one.Recall) is not { } rare)
        {
            return;
        }

        var frequent = matrix.Classes.MaxBy(static one => one.Rows)!; // The list contains at least the rare class, so this is not null.
        var accuracy = Figures.Score((double)frequent.Rows / matrix.Rows);
        output.WriteLine(
            $"Accuracy alone misleads: always answering '{PlainText.Of(frequent.Name)}' gives {accuracy}. "
                + $"The model finds {rare.Right} of the {rare.Rows} rows of the rare class '{PlainText.Of(rare.Name)}'."
        );
    }

    private static IEnumerable<ClassScore> RareClassesOf(ConfusionMatrix matrix)
    {
        var limit = RareShare * matrix.Rows / matrix.Classes.Count(static one => one.Rows > 0);
        return matrix.Classes.Where(one => one.Rows >= ClassDoubts.MinRows && one.Rows < limit);
    }

    private static void WriteWeights(TextWriter output, JsonElement? description)
    {
        if (description?.TryGetProperty("classWeights", out _) != true)
        {
            return;
        }

        var favored =
            from one in description
                .Value.GetProperty("classes")
                .EnumerateArray()
                .Zip(description.Value.GetProperty("classWeights").EnumerateArray())
            where one.Second.GetDouble() > 1
            select $"'{PlainText.Of(one.First.ToString())}' {one.Second.GetRawText()} times";
        output.WriteLine(
            $"The model favors rare classes: it counts the probability of {ShortList.Of(favored, most: 3)}. "
                + "To name the most probable class, add --set favorRare=false."
        );
    }

    private static void WriteImportance(TextWriter output, IReadOnlyList<FeatureShare>? importance, string? advice)
    {
        var largest = (importance ?? []).Where(static one => one.Share > 0).Take(MaxFeatures).ToList();
        if (largest.Count == 0)
        {
            return;
        }

        var shares = largest.Select(static one => $"{PlainText.Of(one.Feature)} {Figures.Percent(one.Share)}");
        output.WriteLine($"The trees learned most from: {string.Join(", ", shares)}");
        if (advice is not null)
        {
            output.WriteLine(advice);
        }
    }
}
