using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>The label settings of a dataset.</summary>
/// <param name="Label">The label column, or the first of several.</param>
/// <param name="Bands">Limits that make classes of a measured value.</param>
/// <param name="Labels">All columns whose measured values are learned.</param>
/// <param name="Ahead">How far in the future the learned value lies.</param>
/// <param name="Lags">The ages of earlier label values that are used as features.</param>
/// <param name="Time">The columns with the time of a row.</param>
internal sealed record ReadLabel(
    string? Label,
    IReadOnlyList<double> Bands,
    IReadOnlyList<LabelSpec> Labels,
    TimeSpan? Ahead,
    IReadOnlyList<TimeSpan> Lags,
    IReadOnlyList<string> Time
)
{
    /// <summary>How long a value stays valid if no other one follows.</summary>
    public TimeSpan? Hold { get; init; }

    /// <inheritdoc cref="SourceSpec.Calendar"/>
    public IReadOnlyList<string> Calendar { get; init; } = [];
}

/// <summary>Reads an entry's label: a column of classes, or one or more measured values at the present or a later time.</summary>
/// <param name="predictsNumbers">
/// True if the job learns measured values. Null for a dataset on board of an agent, for which each job decides.
/// </param>
/// <param name="columnsOf">Expands a range of columns, such as <c>y0..y23</c>.</param>
internal sealed class LabelReader(Fields fields, bool? predictsNumbers, Func<SpecScalar, IEnumerable<string>> columnsOf)
{
    private const int LongestUnit = 16;
    private static readonly string[] s_ofNumbers = ["ahead", "lags"];
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(366);

    public ReadLabel Read()
    {
        var bands = new List<double>();
        LabelSpec[] labels = [.. Items().SelectMany(Expanded).Select(item => Of(item, bands)).OfType<LabelSpec>()];
        var ahead = fields.Duration("ahead", s_longest);
        var lags = Lags(ahead is not null);
        foreach (var key in s_ofNumbers.Where(key => predictsNumbers == false && fields[key] is not null))
        {
            // The loop takes only keys whose node is not null.
            Add(fields[key]!, $"{key} needs measured values: add 'predict: number' to the job, or remove it");
        }

        if (fields["hold"] is { } hold && fields["ahead"] is null && (fields["lags"] is null || fields.Is("lags", "none")))
        {
            Add(hold, "hold is only used by 'ahead' and 'lags'; add one of them, or remove it");
        }

        if (predictsNumbers == true)
        {
            Check(labels, bands.Count > 0);
        }
        else if (predictsNumbers == false && labels.Length > 1)
        {
            // The node is not null, because it holds labels.
            Add(
                fields["label"]!,
                "several labels need measured values: add 'predict: number' or 'predict: classes' to the job, or name one column"
            );
        }

        string[] time = [.. fields.Scalars("time").Select(static column => column.Text)];
        return new(labels is [var first, ..] ? first.Column : null, bands, labels, ahead, lags, time)
        {
            Hold = fields.Duration("hold", s_longest),
            Calendar = Calendar(isTimed: fields["ahead"] is not null || lags.Count > 0),
        };
    }

    private IReadOnlyList<SpecNode> Items() =>
        fields["label"] switch
        {
            null => [],
            SpecSequence list => list.Items,
            var one => [one],
        };

    private IEnumerable<SpecNode> Expanded(SpecNode item) =>
        item is SpecScalar { IsNull: false } range && predictsNumbers != false
            ? columnsOf(range).Select(column => new SpecScalar(range.Position, column))
            : [item];

    private LabelSpec? Of(SpecNode item, List<double> bands)
    {
        if (item is SpecScalar { IsNull: false } column)
        {
            return new() { Column = column.Text };
        }

        if (item is not SpecMapping mapping)
        {
            fields.Wrong(item, "label", "a column, or { column: power, unit: kW }");
            return null;
        }

        var label = new Fields(mapping, "label", JobKeys.Label, fields.Problems);
        bands.AddRange(label.Numbers("bands"));
        if (bands.Zip(bands.Skip(1)).Any(static pair => pair.First >= pair.Second))
        {
            label.Wrong(label["bands"]!, "bands", "rising limits"); // The node is not null, because it holds limits.
        }

        var unit = label.Text("unit");
        var mean = label.Number("mean");
        var deviation = label.Number("deviation", static value => value > 0, "a number above 0");
        if (unit?.Length > LongestUnit)
        {
            label.Wrong(label["unit"]!, "unit", $"at most {LongestUnit} characters"); // The node is not null, because it holds the unit.
        }

        if (mean is null != deviation is null)
        {
            Add(label["mean"] ?? label["deviation"] ?? item, "for the label's scale, give both 'mean' and 'deviation', or neither");
        }

        return label.Required("column", "name the label's column")?.Text is { } name
            ? new()
            {
                Column = name,
                Unit = unit,
                Mean = mean,
                Deviation = deviation,
            }
            : null;
    }

    // If a later value is learned, the present value is known and becomes a feature.
    private IReadOnlyList<TimeSpan> Lags(bool isAhead)
    {
        if (fields.Is("lags", "none"))
        {
            return [];
        }

        List<TimeSpan> lags = [.. isAhead ? [TimeSpan.Zero] : Array.Empty<TimeSpan>()];
        foreach (var scalar in fields.Scalars("lags"))
        {
            if (Durations.TryParse(scalar.Text.Replace(" ", "", StringComparison.Ordinal), out var lag))
            {
                lags.Add(lag);
            }
            else
            {
                fields.Wrong(scalar, "lags", "times such as 15m or [1h, 24h], or 'none'");
            }
        }

        return [.. lags.Distinct().Order()];
    }

    private string[] Calendar(bool isTimed)
    {
        if (fields["calendar"] is not { } node || fields.Is("calendar", "none"))
        {
            return [];
        }

        string[] words = [.. fields.Scalars("calendar").Select(static word => word.Text.Trim())];
        if (words.Except(SourceSpec.CalendarParts, StringComparer.OrdinalIgnoreCase).Any())
        {
            fields.Wrong(node, "calendar", "hour, weekday, [hour, weekday] or 'none'");
        }
        else if (!isTimed)
        {
            Add(node, "calendar is only used beside 'ahead' or 'lags'; add one of them, or remove it");
        }

        return [.. SourceSpec.CalendarParts.Intersect(words, StringComparer.OrdinalIgnoreCase)];
    }

    private void Check(LabelSpec[] labels, bool hasBands)
    {
        if (hasBands || fields["classes"] is not null)
        {
            Add(
                fields[hasBands ? "label" : "classes"]!,
                $"'predict: number' learns the value itself; remove {(hasBands ? "bands" : "classes")}"
            ); // The condition above ensures that this node is not null.
        }

        if (labels.Length > LabelSpec.MaxCount || labels.DistinctBy(static label => label.Column).Count() < labels.Length)
        {
            Add(fields["label"]!, $"give at most {LabelSpec.MaxCount} different labels"); // The node is not null, because it holds labels.
        }
    }

    private void Add(SpecNode node, string message) => fields.Problems.Add(node, $"dataset '{fields.Text("name")}': {message}");
}
