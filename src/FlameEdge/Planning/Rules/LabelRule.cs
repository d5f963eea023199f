using FlameEdge.Diagnostics;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>Decides whether the label is learned as classes or as a number. Texts, and a few distinct whole numbers, are classes.</summary>
internal sealed class LabelRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        var request = draft.Request;
        var label = data.Column(request.Label)!; // The profile has only tables with the label.
        draft.Outline = draft.Outline with { Label = label.Name };
        if (request.Ahead is not null && !label.IsNumeric)
        {
            var option = request.Remedies.NameOf(RequestPart.Ahead);
            throw new DatasetException($"{option} forecasts a number, but the column '{label.Name}' has too few. Name another column");
        }

        if (data.HasBands)
        {
            return;
        }

        var isKnownNumber = request.ModelFile?.Described?.Description.Measured is [{ IsClass: false } known] && known.Column == label.Name;
        var predict = request.Predict ?? (draft.Outline.Ahead is not null || isKnownNumber ? "number" : null);
        if (label.Texts.Count == 1 && predict != "number" && !isKnownNumber && draft.Settings.OnlyScores(request.Paths))
        {
            // Nothing can be learned from a month without faults, but it can score a model.
            draft.Outline = draft.Outline with { RequiresLabel = label.EmptyRows > 0 };
        }
        else if (predict is null ? label.IsMeasured : predict == "number")
        {
            LearnNumber(draft, label, isFound: predict is null);
        }
        else
        {
            LearnClasses(draft, label, isFound: predict is null);
        }
    }

    private static void LearnNumber(PlanDraft draft, ColumnValues label, bool isFound)
    {
        if (!label.IsNumeric)
        {
            var option = draft.Request.Remedies.NameOf(RequestPart.PredictNumber);
            throw Refusal(draft, label, new($"has too few numbers. Leave out {option}, or name another column"));
        }

        if (label.Least == label.Most)
        {
            throw Refusal(
                draft,
                label,
                new("has the same value in all rows, so there is nothing to learn. Add files, or name another column")
            );
        }

        var text = $"'{label.Name}' has values {label.RangeText}: the model learns a number";
        draft.Decisions.Add(isFound ? new($"{text} (for classes, ", new("predict", "class"), ")") : new(text));
        draft.Outline = draft.Outline with { PredictsNumbers = true };
    }

    private static void LearnClasses(PlanDraft draft, ColumnValues label, bool isFound)
    {
        var classes = label.Classes;

        // A job that names its classes may begin with rows of only one.
        var namesOthers = classes.Length == 1 && draft.TryReadSource() is { ClassNames.Count: > 1 };
        if (!namesOthers && FaultOf(label, classes, isFound, draft.Request.AssumesClasses) is { } fault)
        {
            throw Refusal(draft, label, fault);
        }

        var text = $"'{label.Name}' has {label.ClassesText}";
        var mayBeNumber = isFound && label.IsNumeric && classes.Length > 2;
        draft.Decisions.Add(mayBeNumber ? new($"{text} (for a number, ", new("predict", "number"), ")") : new(text));
        if (label.EmptyRows > 0)
        {
            draft.Decisions.Add(new($"'{label.Name}' is empty in {label.EmptyRows} of {label.Rows} rows, which are left out"));
        }

        draft.Outline = draft.Outline with { Classes = NeedsNames(label, classes) ? classes : [], RequiresLabel = label.EmptyRows > 0 };
    }

    private static Decision? FaultOf(ColumnValues label, string[] classes, bool isFound, bool isAssumed)
    {
        const string Nothing = "in all files, so there is nothing to learn. Add other files, or name another column";
        var areMeasured =
            label.IsNumeric
            && classes.Length > (label.HasFractions ? Math.Clamp(label.Rows / 2, 2, ColumnValues.MaxCodes) : ColumnValues.MaxTexts);
        return classes switch
        {
            [] => new($"is empty {Nothing}"),
            [var only] => new($"holds only '{PlainText.Short(only)}' {Nothing}"),
            _ when isAssumed && areMeasured => new(
                $"holds measured values {label.RangeText}, and no classes. To learn a number, ",
                new("predict", "number")
            ),
            { Length: > ColumnValues.MaxTexts } => new(
                $"has more than {ColumnValues.MaxTexts} different values, too many for classes. Name another column"
            ),
            _ when isFound && label.HasTooManyTexts => new(
                $"has {classes.Length} different texts in {label.Rows} rows. Name another column, or ",
                new("predict", "class"),
                " if these are classes"
            ),
            _ => null,
        };
    }

    // A job uses numeric labels as class indices, so 10, 20 and 30 would make 31 classes, and -1 would be invalid. Class names avoid this,
    // but must match the cells exactly. They cannot be used if one file has 1 and another 1.0.
    private static bool NeedsNames(ColumnValues label, string[] classes) =>
        classes.Length == label.Texts.Count
        && classes.Any(static text => ColumnValues.NumberOf(text) is not null)
        && !classes.Index().All(static one => ColumnValues.NumberOf(one.Item) == one.Index);

    private static DatasetException Refusal(PlanDraft draft, ColumnValues label, Decision fault) =>
        new($"{draft.Request.Remedies.NameOf(RequestPart.Label)}: the column '{label.Name}' {fault.In(draft.Request.Remedies)}");
}
