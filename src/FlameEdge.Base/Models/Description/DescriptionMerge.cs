using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Description;

/// <summary>Merges the reports of a job's datasets into one description. The same reports give the same bytes on every worker.</summary>
internal static class DescriptionMerge
{
    /// <summary>Merges reports.</summary>
    /// <param name="reports">In the order of the job's datasets; at least one.</param>
    /// <param name="ignoresCase">False for a run that has begun with a category for each spelling.</param>
    /// <exception cref="DatasetException">All reports contradict each other, or no column can be learned from.</exception>
    public static MergedData Of(IReadOnlyList<SourceReport> reports, bool ignoresCase = true)
    {
        reports = PictureMerge.Alike(reports);
        var refused = Contradicting(reports);
        List<SourceReport> taken = [.. reports.Where(report => !refused.ContainsKey(report.From))];
        if (taken.Count == 0)
        {
            throw new DatasetException(refused.Values.First());
        }

        var first = taken[0].Report;
        var classes = ClassMerge.Of(taken);
        var (window, columns) =
            first.Shape is not null ? (first.Window, new ColumnMerge([], []))
            : WindowMerge.FirstOf(taken) is { } cut ? WindowMerge.Of(cut, taken)
            : (first.Window, ColumnMerge.Of(taken));
        if (first.Shape is null && columns.Features.Count == 0)
        {
            var leftOut = string.Join(", ", first.LeftOut.Take(8).Select(column => $"{Excerpt.Of(column.Key)}: {column.Value}"));
            throw new DatasetException(
                $"{first.Source}: no column has numbers in most files; name the features"
                    + (leftOut.Length == 0 ? string.Empty : $" (left out: {leftOut})")
            );
        }

        string[] series = [.. taken.SelectMany(static report => report.Report.Series ?? []).Distinct().Take(DescriptionLimits.MaxSeries)];
        string[] missing = [.. taken.SelectMany(static report => report.Report.Missing ?? []).Distinct().Order(StringComparer.Ordinal)];
        DataReport[] learned = [.. taken.Select(static report => report.Report).Where(static report => !report.IsScored)];
        var description = new DataDescription
        {
            Version = taken.Max(static report => report.Report.Version),
            Format = first.Format,
            PredictsInput = first.PredictsInput,
            Label = first.Measured is null ? first.Label : null,
            Labels = classes.Kind,
            Classes = classes.Names,
            Bands = classes.Bands,
            Measured = LabelMerge.Of([.. taken.Select(static report => report.Report)]),
            Ahead = first.Ahead,
            Time = first.Time,
            UtcOffsets = ClockOffsets.Merge(learned.SelectMany(static report => report.UtcOffsets ?? [])),
            Hold = taken.Max(static report => report.Report.Hold),
            Series = series.Length > 0 ? series : null,
            Chosen = ChosenSeries.CommonTo([.. taken.Select(static report => report.Report)], series),
            Rules = DataRules.Current,
            SkipsFailedReads = true,
            HasFailedReads = taken.Exists(static report => report.Report.HasFailedReads),
            SampleRules = taken.Min(static report => report.Report.SampleRules),
            IsTexture = first.IsTexture,
            KeepsProportions = taken.Exists(static report => report.Report.KeepsProportions),
            Bits = first.Bits,
            ClassCount =
                first.Measured is null && taken.Max(report => report.Report.ClassCount) is { } count && count > classes.Names.Count
                    ? count
                    : null,
            Missing = missing.Length > 0 ? missing : null,
            Csv = taken.Select(static report => report.Report.Csv).FirstOrDefault(static csv => csv is not null),
            Units = ColumnUnits.Merge(taken.Select(static report => report.Report)),
            Scale = first.Scale,
            Standardize = first.Standardize,
            Rows = taken.Sum(report => report.Report.Rows),
            Features = ignoresCase ? [.. columns.Features.Select(static feature => feature.WithoutCase())] : columns.Features,
            Shape = first.Shape,
            Window = window,
        };
        return new(
            PooledScale.Of(LearnedCells.AddTo(description, learned), learned),
            refused,
            [
                .. taken
                    .SelectMany(report => report.Report.Warnings)
                    .Concat(classes.Warnings)
                    .Concat(columns.Warnings)
                    .Distinct(StringComparer.Ordinal),
            ]
        );
    }

    // The majority of reports decides the kind of label, the window and the image size. On a tie, all reports are rejected.
    private static Dictionary<string, string> Contradicting(IReadOnlyList<SourceReport> reports)
    {
        var cutsFiles = WindowMerge.FirstOf(reports) is not null;
        var kinds = reports
            .GroupBy(report =>
                (
                    Window: cutsFiles ? WindowMerge.Text(report.Report) : null,
                    report.Report.Labels,
                    Measured: LabelMerge.Text(report.Report),
                    Shape: report.Report.Shape is null ? string.Empty : Form(report.Report)
                )
            )
            .OrderByDescending(kind => kind.Count())
            .ToList();
        if (kinds.Count == 1)
        {
            return [];
        }

        var isTie = kinds[0].Count() == kinds[1].Count();
        return kinds
            .SelectMany(
                (kind, index) => kind.Select(report => (report, Other: kinds[index == 0 ? 1 : 0].First(), IsRefused: isTie || index > 0))
            )
            .Where(found => found.IsRefused)
            .ToDictionary(
                found => found.report.From,
                found => Contradiction(found.report.Report, found.Other.Report, cutsFiles),
                StringComparer.Ordinal
            );
    }

    private static string Contradiction(DataReport report, DataReport other, bool cutsFiles) =>
        cutsFiles && WindowMerge.Text(report) != WindowMerge.Text(other)
            ? $"{report.Source}: it has {WindowMerge.Text(report)}, {other.Source} has {WindowMerge.Text(other)}. "
                + "Write the same 'window' for both."
            : Contradiction(report, other);

    private static string Contradiction(DataReport report, DataReport other) =>
        report.Measured is not null && other.Measured is not null
            ? $"{report.Source}: it learns {LabelMerge.Text(report)}, but {other.Source} learns {LabelMerge.Text(other)}. "
                + "Write the same label and unit for both."
        : report.Shape is null && other.Shape is null
            ? $"{report.Source}: column '{report.Label}' holds {Holds(report)}, {other.Source} has {Holds(other)}. "
                + "Write the same in both files, or correct 'label'."
        : $"{report.Source}: its rows are {Form(report)}, but those of {other.Source} are {Form(other)}. Use files of the same shape.";

    private static string Holds(DataReport report)
    {
        var examples = ShortList.Of(report.Classes.Select(found => Excerpt.Of(found.Name)), most: 3);
        var kind = report.Labels switch
        {
            LabelKind.Names => "names",
            LabelKind.Numbers => "numbers",
            _ => "a measured value",
        };
        return examples.Length == 0 ? kind : $"{kind} ({examples})";
    }

    private static string Form(DataReport report) =>
        report.Shape is not { } shape ? "columns"
        : report.Format == Topology.SampleFormats.Pictures
            ? $"{(report.IsTexture ? "textures of " : "")}pictures of {string.Join(" x ", shape)}"
                + (report.Bits is { } bits ? $" with {bits} bits" : "")
        : shape is [var values] ? $"{values} values without names"
        : $"images of {string.Join(" x ", shape)}";
}
