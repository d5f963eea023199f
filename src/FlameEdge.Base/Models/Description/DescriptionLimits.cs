using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Rejects descriptions and reports that no real file could produce, before they are used.</summary>
internal static class DescriptionLimits
{
    /// <summary>The maximum number of columns that identify a series.</summary>
    public const int MaxSeries = 64;

    // Seconds of 366 days.
    private const double LongestAhead = 366 * 86400.0;
    private const int MaxTimeColumns = 6;

    private static readonly string[] s_standardizations = ["none", "local", "pooled", "given"];

    private static readonly string[] s_kinds = ["value", "cycle", "compass", "category", "lag", CalendarFeatures.Kind, ChangeFeatures.Kind];

    public static void Check(DataDescription description)
    {
        Form(description.Version, description.Format, description.Shape);
        Pictures(description.Format, description.IsTexture, description.Bits);
        Present(description.Features, "features");
        Names(description.Classes, DescriptionText.MaxItems, "class");
        Names(description.Unlearned ?? [], DescriptionText.MaxItems, "class");
        Names(description.Removed ?? [], DescriptionText.MaxItems, "class");
        Require(
            description.ClassCount is null or (>= 1 and <= DescriptionText.MaxItems),
            $"{description.ClassCount} classes are not possible"
        );
        Common(
            description.Label,
            description.Missing,
            description.Scale,
            description.Standardize,
            description.Features,
            description.Shape,
            description.Rows
        );
        Require(
            description.ClassWeights is not { } weights
                || (weights.Count <= description.Classes.Count && weights.All(static weight => weight > 0 && float.IsFinite(weight))),
            "the weights of its classes are not possible"
        );
        Csv(description.Csv);
        Units(description.Units);
        Learned(description.Cells, description.UtcOffsets, description.Window?.FileRates);
        Bands(description.Bands);
        Labels(description.Labels, description.Measured, description.Ahead, description.Time);
        Series(description.Hold, description.Series, description.Chosen);
        Window(description.Window, description.Features, description.Shape);
        Figures(description.Mean, description.Deviation, description.Shape is null ? 0 : description.ScaleCount, "the image");
        Require(ChangeFeatures.AreComplete(description), "it lacks a value that a change starts from");
    }

    public static void Check(DataReport report)
    {
        Form(report.Version, report.Format, report.Shape);
        Pictures(report.Format, report.IsTexture, report.Bits);
        Concerns(report.Concerns);
        Name(report.Source, "source");
        Present(report.Classes, "classes");
        Present(report.Columns, "columns");
        Present(report.LeftOut?.Values, "leftOut");
        Present(report.Warnings, "warnings");
        Require(
            report.Classes.Count <= DescriptionText.MaxItems && report.Classes.All(found => found is { Rows: >= 0 }),
            "its list of classes is too long, or a count is below 0"
        );
        Names([.. report.Classes.Select(found => found.Name)], DescriptionText.MaxItems, "class");
        Require(
            report.Labels != LabelKind.Numbers || report.Classes.All(static found => IsNumber(found.Name)),
            "its classes are numbered, but one of them is not a number"
        );
        Names(report.NamedClasses ?? [], DescriptionText.MaxItems, "class");
        Names(report.Removed ?? [], DescriptionText.MaxItems, "class");
        Names(report.FoundBands ?? [], DescriptionText.MaxItems, "class");
        Require(report.ClassCount is null or (>= 1 and <= DescriptionText.MaxItems), $"{report.ClassCount} classes are not possible");
        Common(report.Label, report.Missing, report.Scale, report.Standardize, report.Columns, report.Shape, report.Rows);
        Csv(report.Csv);
        Units(report.Units);
        Learned(report.Cells, report.UtcOffsets, report.Window?.FileRates);
        Bands(report.Bands);
        Labels(report.Labels, report.Measured, report.Ahead, report.Time);
        Series(report.Hold, report.Series, report.Chosen);
        Window(report.Window, report.Columns, report.Shape);
        Names(report.AbsentIgnored ?? [], DescriptionText.MaxItems, "column");
        var scaled =
            report.IsTexture ? [Texture.Count]
            : report.Format == SampleFormats.Pictures ? report.Shape?.Take(1)
            : report.Shape;
        Moments(report.Moments, scaled?.Aggregate(1, (product, size) => product * size) ?? 0, "the image");
        Require(
            report.LeftOut!.Count <= DescriptionText.MaxItems && report.Warnings.Count <= DescriptionText.MaxItems,
            "it names too many columns"
        );
    }

    private static void Form(int version, string? format, IReadOnlyList<int>? shape)
    {
        Require(
            version is >= DataDescription.CurrentVersion and <= DataDescription.ChangeVersion,
            $"version {version} is not known; update this program"
        );
        Require(format is null || SampleFormats.All.Contains(format), "its format is not known; update this program");
        Require(
            format != SampleFormats.Pictures || shape is [1 or 3, <= SampleFormats.MaxSide, <= SampleFormats.MaxSide],
            "its pictures have no valid size"
        );
    }

    private static void Pictures(string? format, bool isTexture, int? bits) =>
        Require(
            (format == SampleFormats.Pictures || (!isTexture && bits is null)) && bits is null or (>= 1 and <= 16),
            "its form of pictures is not valid"
        );

    private static void Csv(DescribedCsv? csv) => Require(csv is null or { IsValid: true }, "its form of CSV files is not valid");

    private static void Concerns(DataConcerns? concerns)
    {
        Names(concerns?.LostClasses ?? [], DescriptionText.MaxItems, "class");
        Require(
            concerns?.Scored is not { } scored || (scored is { Recordings: >= 0, Copies: >= 0 } && scored.Copies <= scored.Compared),
            "its counts of scored rows are not valid"
        );
    }

    private static void Common(
        string? label,
        IReadOnlyList<string>? missing,
        double scale,
        string standardize,
        IReadOnlyList<DescribedFeature> features,
        IReadOnlyList<int>? shape,
        long rows
    )
    {
        Name(label ?? string.Empty, "label");
        Names(missing ?? [], DescriptionText.MaxCategoryValues, "missing mark");
        Require(double.IsFinite(scale) && scale != 0 && rows >= 0, "its scale or its number of rows is not valid");
        Require(s_standardizations.Contains(standardize), "its standardization is not known; update this program");
        Require(features.Count <= DescriptionText.MaxItems, $"it has more than {DescriptionText.MaxItems} features");
        foreach (var feature in features)
        {
            Check(feature);
        }

        Require(
            features.Sum(feature => (long)feature.Width) <= DescriptionText.MaxItems,
            $"it has more than {DescriptionText.MaxItems} features"
        );
        Require(
            shape is null
                || (
                    shape.Count is >= 1 and <= 8
                    && shape.All(size => size >= 1)
                    && shape.Aggregate(1.0, (product, size) => product * size) <= 1 << 30
                ),
            "its shape is not valid"
        );
    }

    private static void Units(IReadOnlyDictionary<string, string>? units)
    {
        Names([.. units?.Keys ?? []], DescriptionText.MaxItems, "column");
        foreach (var unit in units?.Values ?? [])
        {
            Name(unit, "unit");
        }
    }

    private static void Learned(LearnedCells? cells, IReadOnlyList<int>? offsets, IReadOnlyList<SampleRate>? rates)
    {
        if (cells is not null)
        {
            Present(cells.OftenEmpty, "oftenEmpty");
            Present(cells.FailedReads, "failedReads");
            Require(
                cells is { OftenEmpty.Count: <= DescriptionText.MaxItems, FailedReads.Count: <= LearnedCells.MaxReads }
                    && cells.FailedReads.All(static read => read.Column is not null && double.IsFinite(read.Value)),
                "its empty cells or failed reads are not valid"
            );
        }

        Require(
            offsets is null
                || (
                    offsets.Count <= (2 * ClockOffsets.MaxMinutes) + 1
                    && offsets.All(static minutes => minutes is >= -ClockOffsets.MaxMinutes and <= ClockOffsets.MaxMinutes)
                ),
            "its UTC offsets are not valid"
        );
        Require(
            rates is null || (rates.Count <= SampleRate.MaxCount && rates.All(static rate => rate is { IsValid: true })),
            "its sample rates are not valid"
        );
    }

    private static void Check(DescribedFeature feature)
    {
        Name(feature.Column, "column");
        Require(s_kinds.Contains(feature.Kind), "a feature's kind is not known; update this program");
        Require(
            !feature.IsCalendar || feature.Column is CalendarFeatures.Hour or CalendarFeatures.Weekday,
            "a part of its calendar is not known; update this program"
        );
        Require(!feature.IsOlder || feature.Offset is > 0 and <= LongestAhead, "an older value lacks its age");
        Require(!feature.IsHistory || (feature.Period > 0 && feature.Period <= feature.Offset), "a change lacks its span");
        Require(
            feature.Kind != "cycle" || (feature.Period is > 0 and < double.PositiveInfinity && double.IsFinite(feature.Offset ?? 0)),
            "a cycle lacks its period"
        );
        Names(feature.Values ?? [], DescriptionText.MaxCategoryValues, "value");
        Figures(feature.Mean, feature.Deviation, feature.Width, $"column '{feature.Column}'");
        Moments(feature.Moments, feature.Width, $"column '{feature.Column}'");
    }

    private static void Figures(IReadOnlyList<double>? mean, IReadOnlyList<double>? deviation, int width, string of)
    {
        Require((mean is null) == (deviation is null), $"{of} has only one of mean and deviation");
        Require(mean is null || (mean.Count == width && mean.All(double.IsFinite)), $"the mean of {of} is not valid");
        Require(
            deviation is null || (deviation.Count == width && deviation.All(value => double.IsFinite(value) && value > 0)),
            $"the deviation of {of} is not valid"
        );
    }

    private static void Moments(IReadOnlyList<ExactMoments>? moments, int width, string of) =>
        Require(
            moments is null || (moments.Count == width && moments.All(one => one is not null)),
            $"the sums of {of} are not one for each of its {width} values"
        );

    private static void Bands(IReadOnlyList<double>? bands) =>
        Require(
            bands is null
                || (
                    bands.Count < DescriptionText.MaxItems
                    && bands.All(double.IsFinite)
                    && bands.Zip(bands.Skip(1)).All(pair => pair.First < pair.Second)
                ),
            "its bands do not rise"
        );

    private static void Labels(LabelKind kind, IReadOnlyList<DescribedLabel>? labels, double? ahead, IReadOnlyList<string>? time)
    {
        Require(Enum.IsDefined(kind), "its kind of labels is not known; update this program");
        Require(
            (kind == LabelKind.Measured) == (labels is not null) && labels is null or { Count: >= 1 and <= LabelSpec.MaxCount },
            "its measured labels are missing, too many, or of another kind"
        );
        foreach (var label in labels ?? [])
        {
            Name(label?.Column, "label");
            Name(label!.Unit ?? string.Empty, "unit"); // The call of Name above rejects a null label.
            Figures(
                label.Mean is { } mean ? [mean] : null,
                label.Deviation is { } deviation ? [deviation] : null,
                1,
                $"label '{label.Column}'"
            );
            Figures([label.RowMean ?? 0], [label.RowDeviation ?? 1], 1, $"label '{label.Column}'");
        }

        Require(ahead is null or (> 0 and <= LongestAhead), "its time ahead is not valid");
        Names(time ?? [], MaxTimeColumns, "time column");
    }

    private static void Series(double? hold, IReadOnlyList<string>? columns, IReadOnlyList<ChosenSeries>? chosen)
    {
        Require(hold is null or (> 0 and <= LongestAhead), "its time to hold a value is not valid");
        Names(columns ?? [], MaxSeries, "series column");
        Require((chosen?.Count ?? 0) <= MaxSeries, $"it chooses more than {MaxSeries} series");
        foreach (var one in chosen ?? [])
        {
            Name(one?.Value, "chosen series");
            Require(columns?.Contains(one?.Column) == true, "it chooses a series by a column that is not a series column");
        }
    }

    private static void Window(DescribedWindow? window, IReadOnlyList<DescribedFeature> features, IReadOnlyList<int>? shape)
    {
        if (window is null or { Step: null, Columns: null, Features: null })
        {
            return;
        }

        var spec = new WindowSpec
        {
            Samples = window.Samples,
            Step = window.Step,
            Features = window.Features ?? [],
        };
        var isWhole = window.IsRaw
            ? shape is null
                && features.All(static feature => feature.Kind == "value")
                && (long)features.Count * window.Samples <= WindowSpec.MaxRawValues
            : window is { Step: not null, Columns: not null, Features.Count: > 0 };
        Require(isWhole && spec.Problem is null, "its window is not valid");
        Names(window.Columns ?? [], DescriptionText.MaxItems, "column");
    }

    // The generated reader gives null for a key that the text lacks, whatever the default of its property is.
    private static void Present(IEnumerable<object?>? items, string key) =>
        Require(items?.All(static item => item is not null) == true, $"'{key}' is missing, or holds null");

    private static bool IsNumber(string name) =>
        double.TryParse(name, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number);

    private static void Names(IReadOnlyList<string> names, int most, string what)
    {
        Require(names.Count <= most, $"it has more than {most} names of {what}");
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var name in names)
        {
            Name(name, what);
            Require(seen.Add(name), $"a {what} occurs twice");
        }
    }

    private static void Name(string? name, string what) =>
        Require(
            name is { Length: <= DescriptionText.MaxNameLength },
            $"the name of a {what} is missing or longer than {DescriptionText.MaxNameLength} characters"
        );

    private static void Require(bool holds, string reason)
    {
        if (!holds)
        {
            throw new PayloadException($"a data description is refused: {reason}");
        }
    }
}
