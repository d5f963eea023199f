using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>Warns of data leakage: a file, a machine or a column that gives the label away, so that the score is too good.</summary>
internal sealed class LeakageRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        // A model that is only scored learns nothing from these tables.
        if (draft.Settings.OnlyScores(draft.Outline.Paths))
        {
            return;
        }

        var labels = data.LabelsOf(draft.Outline);
        if (OfFiles(draft, labels) is { } doubt)
        {
            draft.Doubts.Add((new(doubt), null));
        }

        foreach (var (column, told) in draft.Split.IsForecast ? [] : labels.Leaks)
        {
            var how = told is null ? "it differs only in scale" : $"it marks rows of '{PlainText.Short(told)}'";
            var text = $"the column '{column}' gives the label away: {how}. If it is unknown when you predict, ";
            draft.Doubts.Add((new(text, Setting.OfDataset("ignore", column)), column));
        }

        if (draft.Split.ScoresKnownMachines && labels.Machines is { } machines)
        {
            var text =
                $"the label hardly changes within each of the {machines.Count} values of '{machines.Column.Name}'. "
                + "If they are machines or runs, the model may only recognise them, and the score holds only for these: "
                + "move some to another file, and ";
            draft.Doubts.Add((new(text, new("evaluation")), null));
        }
    }

    private static string? OfFiles(PlanDraft draft, LabelSurvey labels) =>
        draft.Outline.HeldOutFiles.Count == 0 && labels.ClassesOfFiles.Count > 0
            ? FileDoubts.Recognized(draft.Split.MayHoldOutFiles ? "give at least two files of each class" : "test it on other files")
            : FileDoubts.Few(draft.Outline.HeldOutFiles.Count);
}
