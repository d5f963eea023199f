using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.OnlyScoring;

/// <summary>The lines and doubts of a job that only scores a file.</summary>
internal static class ScoringWords
{
    private const string MayKnowRows =
        "the model file has also learned from its held-out rows, so this score is too good if its run had the same files: "
        + "score it on other files";

    /// <summary>Names each input and output. A user's file has no names for them, so only the user can check the order.</summary>
    public static IEnumerable<string> Meaning(DataDescription? description)
    {
        if (description is { Axes: null })
        {
            yield return $"the model's inputs: {Numbered(FeatureNames.Of(description))}";
        }

        if (description is { PredictsInput: false })
        {
            var names = description.Measured?.Select(static label => label.Column).ToList() ?? description.Classes;
            yield return $"the model's outputs: {Numbered(names)}";
        }
    }

    /// <summary>The doubts about the file and its score.</summary>
    public static IReadOnlyList<string> Doubts(RoleContext context, RoundResult round)
    {
        var doubts = ModelDoubts.Of(context, round);
        if (context is { Description.KnowsHeldOut: true, Job.Evaluation: null })
        {
            doubts = [MayKnowRows, .. doubts];
        }

        var missing = round.Verdicts.Where(static one => one.Verdict != Verdict.Counted).Select(static one => one.Worker).ToList();
        return missing.Count == 0 ? doubts : [$"the score lacks the rows of {ShortList.Of(missing, most: 3)}", .. doubts];
    }

    private static string Numbered(IEnumerable<string> names) =>
        ShortList.Of(names.Select(static (name, at) => $"{at} is '{name}'"), most: 20);
}
