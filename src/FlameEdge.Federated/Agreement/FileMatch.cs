using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Matches the columns and classes of a run's data with those of the model file that it starts from, by their names.</summary>
/// <param name="present">The merged <paramref name="reports"/>.</param>
internal sealed class FileMatch(DescribedFile file, DataDescription present, IReadOnlyList<DataReport> reports)
{
    private readonly NamedFeatures _known = new(file.Description);
    private readonly NamedFeatures _present = new(present);

    private DataDescription Known => file.Description;

    // Numbered labels are the indices of outputs, unless both sides give them different names.
    private bool AreNumberedAlike =>
        (Known.Labels, present.Labels) is (LabelKind.Numbers, LabelKind.Numbers)
        && Known
            .Classes.Zip(present.Classes)
            .Index()
            .All(static pair =>
                pair.Item.First == pair.Item.Second || pair.Item.First == $"{pair.Index}" || pair.Item.Second == $"{pair.Index}"
            );

    /// <summary>The description to learn by.</summary>
    /// <param name="hasNewOutputs">True if the job replaces the model's last layer.</param>
    public DataDescription Describe(bool hasNewOutputs)
    {
        if (FurtherColumns() is [_, ..] further)
        {
            var kept = new FileMatch(file, present with { Features = [.. present.Features.Except(further)] }, reports).Describe(
                hasNewOutputs
            );
            var names = KnownData.Listed("column", further.Select(static feature => feature.Column));
            return kept with
            {
                Choices = [$"The model file has no input for the {names}, so the run leaves that out.", .. kept.Choices ?? []],
            };
        }

        var scale = new FileScale(file, present);
        if ((LackOfInputs() ?? LackOfOutputs() ?? LackOfChange()) is { } lack)
        {
            // A predictor scales its rows in any case, so the run must not do that too.
            var (own, unused) = scale.IsInModel
                ? (scale.AddTo(LackOfInputs() is null ? WithInputs(present) : present), "outputs may have another meaning now")
                : (present, "columns, scale and classes are not kept");
            return own with { Doubts = [$"the model file does not know {lack}, so its {unused}: leave that out, or add the earlier rows"] };
        }

        return scale.AddTo(WithInputs(hasNewOutputs ? present : WithOutputs())) with
        {
            Doubts = AbsentColumns() is { } absent ? [absent] : null,
        };
    }

    /// <summary>The description for a job that only scores the file's network. Further columns are ignored, as in a prediction.</summary>
    /// <exception cref="DatasetException">The file does not fit the data.</exception>
    public DataDescription DescribeScored()
    {
        var isLocal = file.IsPredictor && present.Standardize == "local" && Known.Standardize != "local";
        if ((LackOfForm() ?? LackOfOutputs() ?? (isLocal ? "rows with standardize: local" : null)) is { } lack)
        {
            throw new DatasetException($"the model file does not know {lack}; change the job's datasets, or score another file");
        }

        var columns = reports.SelectMany(static report => report.Columns.Select(static one => one.Column).Concat(report.LeftOut.Keys));
        if (KnownData.Listed("column", KnownData.Unknown(columns, Known.Features.Select(static one => one.Column))) is { } absent)
        {
            throw new DatasetException($"the model file takes the {absent}, which the datasets lack; add it, or score another file");
        }

        // The job passes a predictor on as it is, so only the predictor's own scale gives its score.
        var asked = file.IsPredictor && present.Standardize == "given" ? present with { Standardize = "pooled" } : present;
        var scale = new FileScale(file with { IsPredictor = false }, asked);
        var scored = scale.AddTo(WithInputs(WithOutputs()));
        return scored with
        {
            Measured = file.IsPredictor ? Known.Measured : scored.Measured,
            Unlearned = Known.Unlearned,
            KnowsHeldOut = Known.KnowsHeldOut,
            ClassWeights = Known.Classes.SequenceEqual(scored.Classes, StringComparer.Ordinal) ? Known.ClassWeights : null,
        };
    }

    // If a column of the model is absent, a further one may be that column under a new name.
    private DescribedFeature[] FurtherColumns() =>
        present.Window is null
        && Known.Window is null
        && Known.Features.Count > 0
        && AbsentColumns() is null
        && !reports.Any(static report => report.HasNamedFeatures)
            ? [.. present.Features.Where(feature => feature.Kind == "value" && _known.Find(feature) is null)]
            : [];

    private string? LackOfForm() =>
        HasSameForm() ? ColumnUnits.Lack(Known, present)
        : Known.Window is { } window
            ? $"rows other than windows of {window.Samples} {(window.IsRaw ? "raw " : "")}samples"
                + (window.RateHz is { } rate ? $" at {rate} Hz" : "")
        : "rows of this form";

    private string? LackOfInputs()
    {
        var pairs = present.Features.Select(feature => (Own: feature, Known: _known.Find(feature))).ToList();
        return LackOfForm()
            ?? KnownData.Listed("the column", pairs.Where(static pair => pair.Known is null).Select(static pair => pair.Own.Input))
            ?? pairs
                .Select(static pair =>
                    KnownData.Listed(
                        $"in the column '{pair.Own.Column}' the value",
                        (pair.Own.Values ?? []).Except(pair.Known?.Values ?? [], pair.Known?.Comparer)
                    )
                )
                .FirstOrDefault(static lack => lack is not null);
    }

    // A table may hold the features of windows, so only two windows can contradict each other.
    private bool HasSameForm() =>
        Known.IsTexture == present.IsTexture
        && (Known.Window?.IsRaw == true) == (present.Window?.IsRaw == true)
        && (Known.Shape ?? []).SequenceEqual(present.Shape ?? [])
        && (Known.Shape is null || Known.ScaleCount == present.ScaleCount)
        && (
            (Known.Window, present.Window) is not ({ } known, { } own)
            || (known.Samples == own.Samples && (known.RateHz ?? own.RateHz) == (own.RateHz ?? known.RateHz))
        );

    /// <summary>Names the classes or labels that the model has no output for; null if it has one for each.</summary>
    public string? LackOfOutputs()
    {
        if (Known.PredictsInput != present.PredictsInput || (Known.Measured is null) != (present.Measured is null))
        {
            return "labels of this kind";
        }

        if ((Known.Measured, present.Measured) is ({ } known, { } own))
        {
            var areSame = known.Count == own.Count && known.Zip(own, IsSame).All(static isSame => isSame) && Known.Ahead == present.Ahead;
            return areSame ? null : OwnLabel();
        }

        return KnownData.Listed(
            "the class",
            AreNumberedAlike ? present.Classes.Skip(Known.Count) : KnownData.Unknown(Known.Classes, UsedClasses(present, reports))
        );
    }

    // A network of changes goes on with them in any job. One of values learns changes only if the job asks for it.
    private string? LackOfChange() => present.LearnsChange && !Known.LearnsChange ? OwnLabel() : null;

    private string OwnLabel() => $"the label {LabelMerge.Text(reports.First(static report => report.Measured is not null))}";

    private static bool IsSame(DescribedLabel known, DescribedLabel own) =>
        known.Column.Equals(own.Column, StringComparison.OrdinalIgnoreCase)
        && known.IsClass == own.IsClass
        && (known.Unit ?? own.Unit) == (own.Unit ?? known.Unit);

    /// <summary>The classes that a model must know. The labels 10 and 20 make the classes 0 to 20, of which most have no row.</summary>
    public static IEnumerable<string> UsedClasses(DataDescription present, IReadOnlyList<DataReport> reports) =>
        present.Labels == LabelKind.Numbers && reports.All(static report => report.NamedClasses is null)
            ? reports.SelectMany(static report => report.Classes).Where(static found => found.Rows > 0).Select(static found => found.Name)
            : present.Classes;

    private string? AbsentColumns() =>
        KnownData.Listed("column", Known.Features.Where(feature => _present.Find(feature) is null).Select(static one => one.Input))
            is { } absent
            ? $"the model file takes the {absent}, which is no feature of the datasets: add it, or it may count as missing"
            : null;

    private DataDescription WithInputs(DataDescription description) =>
        description with
        {
            Features = Known.Features,
            Window = (present.Window, Known.Window) is ({ Columns: not null } own, { Columns: not null } known)
                ? own with
                {
                    Columns = known.Columns,
                    Features = known.Features,
                }
                : present.Window,
        };

    private DataDescription WithOutputs() =>
        present switch
        {
            { PredictsInput: true } or { Labels: LabelKind.Bands } when Known.Labels == present.Labels => present,
            { Measured: { } labels } => present with
            {
                Measured = [.. labels.Select(ScaleOf)],
                Version = Known.LearnsChange ? Known.Version : present.Version,
            },
            _ => present with
            {
                Labels = AreNumberedAlike ? LabelKind.Numbers : LabelKind.Names,
                Bands = null,
                Classes = Known.Classes,
                ClassCount = present.ClassCount > Known.Count ? present.ClassCount : Known.ClassCount,
            },
        };

    private DescribedLabel ScaleOf(DescribedLabel label, int index)
    {
        // A predictor answers in the label's own unit, and has added the present value to a change.
        if (file.IsPredictor)
        {
            return label.InOwnUnit() with { IsChange = false };
        }

        var isGiven = reports.Any(report => report.Measured?.ElementAtOrDefault(index)?.Mean is not null);
        return isGiven && !Known.IsScaledInModel && label.IsChange == Known.LearnsChange
            ? label
            : label with
            {
                IsChange = Known.LearnsChange,
                Mean = Known.Measured?[index].Mean,
                Deviation = Known.Measured?[index].Deviation,
                RowMean = Known.Measured?[index].RowMean,
                RowDeviation = Known.Measured?[index].RowDeviation,
            };
    }
}
