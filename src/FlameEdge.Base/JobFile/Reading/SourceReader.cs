using System.Globalization;
using System.Text.RegularExpressions;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads where an entry's rows come from and what its columns mean.</summary>
internal sealed partial class SourceReader(Fields fields, string folder, PredictionKind? predicts, KindCatalog kinds)
{
    /// <summary>The placeholder for the device's name in a path.</summary>
    public const string DevicePlace = "{device}";

    private const int MaxRange = 65_536;

    // The same limit as in a data report.
    private const int LongestName = 200;

    /// <summary>The source; null for a dataset that is only named.</summary>
    public SourceSpec? Read()
    {
        var paths = fields.Scalars("path").Concat(fields.Scalars("paths")).ToArray();
        var generator = fields.Mapping("generator");
        var (format, own) = Format(generator is not null ? "vibration" : ImpliedBy(paths));
        if (paths.Length == 0 && generator is null && fields["format"] is null)
        {
            return null;
        }

        Require(format is "vibration" || own is not null || paths.Length > 0, "path is missing; name the file");
        Require(format is not "idx" || fields["labelsPath"] is not null, "labelsPath is missing; name the idx file of the labels");
        Require(format is "csv" || fields["csv"] is null, "csv belongs to files of format csv; remove it");
        Require(format is "csv" || fields["calendar"] is null, "calendar belongs to files of format csv; remove it");
        Require(format is "csv" || fields["categories"] is null, "categories belongs to files of format csv; remove it");
        Require(format is "csv" || fields["ignore"] is null, "ignore belongs to files of format csv; remove it");
        Require(
            format is "csv" or SampleFormats.Sound || fields["window"] is null,
            "window belongs to files of format csv and wav; remove it"
        );
        Require(format is SampleFormats.Pictures || fields["size"] is null, "size belongs to format: images; remove it");
        Require(format is SampleFormats.Pictures || fields["bits"] is null, "bits belongs to format: images; remove it");
        bool? predictsNumbers = predicts is null ? null : predicts is PredictionKind.Number or PredictionKind.Classes;
        var label = new LabelReader(fields, predictsNumbers, scalar => Columns(scalar, "label")).Read();
        var classes = Classes();
        FeatureSpec[] features = [.. Features()];
        var ignored = Ignored(hasFeatures: features.Length > 0);
        var categories = Categories(ignored, features);
        var source = new SourceSpec
        {
            Format = format,
            Own = own,
            Paths = [.. paths.Select(path => Paths.Resolve(path, path.Text, folder, fields.Problems))],
            LabelsPath = fields.Scalar("labelsPath") is { } labels ? Paths.Resolve(labels, labels.Text, folder, fields.Problems) : null,
            Features = features.Length > 0 ? [.. features, .. categories] : [],
            Categories = features.Length > 0 ? [] : [.. categories.Select(static category => category.Column)],
            Ignore = ignored,
            Window = WindowReader.Read(fields, [.. features, .. categories]),
            Size = Size(),
            Bits = fields.Whole("bits", 1, 16),
            Label = label.Label,
            Bands = label.Bands,
            Labels = label.Labels,
            Ahead = label.Ahead,
            Lags = label.Lags,
            Hold = label.Hold,
            Calendar = label.Calendar,
            NamesCalendar = fields["calendar"] is not null,
            Time = label.Time,
            PredictsNumbers = predictsNumbers == true,
            Classes = fields["classes"] is SpecSequence ? null : fields.Whole("classes", 2, 1_000_000),
            ClassNames = classes,
            Csv = new CsvFormReader(fields).Read(),
            Scale = fields.Number("scale", value => value != 0, "a number other than 0") ?? 1,
            Require = [.. fields.Scalars("require").Select(column => column.Text)],
            Rows = Rows(),
            Generator = generator is null
                ? new Dictionary<string, double>(StringComparer.Ordinal)
                : new(NumbersOf(generator, "generator"), StringComparer.Ordinal),
        };
        return ChangeReader.AddTo(source, fields);
    }

    /// <summary>The source of one device.</summary>
    public static SourceSpec OfDevice(SourceSpec source, string device, int index)
    {
        var generator = source.Generator;
        if (source.Format == "vibration" && !generator.ContainsKey("site"))
        {
            generator = new Dictionary<string, double>(generator, StringComparer.Ordinal) { ["site"] = index };
        }

        return source with
        {
            Paths = [.. source.Paths.Select(path => path.Replace(DevicePlace, device, StringComparison.Ordinal))],
            LabelsPath = source.LabelsPath?.Replace(DevicePlace, device, StringComparison.Ordinal),
            Generator = generator,
        };
    }

    // Files of other endings are tables, as they were before these formats existed.
    private static string ImpliedBy(SpecScalar[] paths) =>
        paths is [var first, ..] && SampleFormats.OfFile(first.Text) is { } format ? format : "csv";

    // A program's own format keeps its name, even if that name is one of SampleFormats.
    private (string Format, OwnKind? Own) Format(string implied)
    {
        string[] ours = [.. SampleFormats.All.Except(kinds.Names(BuiltInKinds.Format), StringComparer.OrdinalIgnoreCase)];
        var isOurs = fields["format"] is SpecScalar word && ours.Contains(word.Text.Trim(), StringComparer.OrdinalIgnoreCase);
        var element = $"dataset '{fields.Text("name")}': format";
        var own = isOurs ? null : BuiltInKinds.OwnOf(BuiltInKinds.Format, fields["format"], element, kinds, fields.Problems);
        if (own is null && fields.Is("format", SourceSpec.OwnFormat))
        {
            Require(holds: false, "format: own belongs to model: { kind: own }; change one of them");
            return (implied, null);
        }

        var format = own?.Name
            ?? fields.OneOf("format", [.. BuiltInKinds.Of(BuiltInKinds.Format), .. ours, .. kinds.Names(BuiltInKinds.Format)]);
        return (format ?? implied, own);
    }

    private int[] Size()
    {
        if (fields["size"] is not { } node)
        {
            return [];
        }

        var sides = fields.Numbers("size");
        if (sides.Count is 1 or 2 && sides.All(static side => double.IsInteger(side) && side is >= 1 and <= SampleFormats.MaxSide))
        {
            return [(int)sides[0], (int)sides[^1]];
        }

        fields.Wrong(node, "size", $"one side such as 96, or [height, width], each from 1 to {SampleFormats.MaxSide}");
        return [];
    }

    private void Require(bool holds, string message)
    {
        if (!holds)
        {
            fields.Problems.Add(fields.Node, $"dataset '{fields.Text("name")}': {message}");
        }
    }

    private string[] Classes()
    {
        if (fields["classes"] is not SpecSequence list)
        {
            return [];
        }

        string[] names = [.. fields.Scalars("classes").Select(name => name.Text.Trim())];
        if (names.Length < 2 || names.Distinct(StringComparer.Ordinal).Count() < names.Length || names.Contains(string.Empty))
        {
            fields.Wrong(list, "classes", "a number, or at least two different names");
        }

        return names;
    }

    private IEnumerable<FeatureSpec> Features()
    {
        var items = fields["features"] switch
        {
            null => [],
            SpecSequence list => list.Items,
            var one => [one],
        };
        foreach (var item in items)
        {
            var features = item switch
            {
                SpecScalar { IsNull: false } scalar => Columns(scalar, "features").Select(static name => new FeatureSpec { Column = name }),
                SpecMapping mapping => Made(new Fields(mapping, "feature", JobKeys.Feature, fields.Problems)),
                _ => NoColumn(item),
            };
            foreach (var feature in features)
            {
                yield return feature;
            }
        }
    }

    private string[] Ignored(bool hasFeatures)
    {
        string[] names = [.. fields.Scalars("ignore").SelectMany(scalar => Columns(scalar, "ignore")).Distinct(StringComparer.Ordinal)];
        if (hasFeatures && names.Length > 0)
        {
            fields.Problems.Add(
                fields["ignore"] ?? fields.Node,
                $"dataset '{fields.Text("name")}': ignore and features exclude each other; name the columns under only one of them"
            );
        }

        if (names.Length > MaxRange || Array.Exists(names, static name => name.Length is 0 or > LongestName))
        {
            fields.Wrong(fields["ignore"] ?? fields.Node, "ignore", $"at most {MaxRange} names of 1 to {LongestName} characters");
        }

        return names;
    }

    private FeatureSpec[] Categories(string[] ignored, FeatureSpec[] features) =>
        [
            .. (fields.Is("categories", "none") ? [] : fields.Scalars("categories").Select(static name => name.Text))
                .Except(ignored.Concat(features.Select(static feature => feature.Column)), StringComparer.OrdinalIgnoreCase)
                .Select(static name => new FeatureSpec { Column = name, Kind = "category" }),
        ];

    private FeatureSpec[] NoColumn(SpecNode item)
    {
        fields.Wrong(item, "features", "a list of columns, such as p0..p63 or {cycle: hour, period: 24}");
        return [];
    }

    /// <summary>One column, or a range of numbered ones: <c>p0..p63</c>, <c>sensor_00..sensor_11</c>.</summary>
    private IEnumerable<string> Columns(SpecScalar scalar, string key)
    {
        var range = Range().Match(scalar.Text);
        if (!range.Success)
        {
            return [scalar.Text];
        }

        var first = int.Parse(range.Groups["first"].ValueSpan, CultureInfo.InvariantCulture);
        var last = int.Parse(range.Groups["last"].ValueSpan, CultureInfo.InvariantCulture);
        if (last < first || last - first >= MaxRange)
        {
            fields.Wrong(scalar, key, $"a rising range of at most {MaxRange} columns");
            return [];
        }

        var stem = range.Groups["stem"].Value;
        var width = range.Groups["first"].Length;
        return Enumerable
            .Range(first, last - first + 1)
            .Select(number => stem + number.ToString($"D{width}", CultureInfo.InvariantCulture));
    }

    private static IEnumerable<FeatureSpec> Made(Fields feature)
    {
        string[] kinds = ["column", "compass", "cycle", "category"];
        var kind = kinds.Where(kind => feature[kind] is not null).ToArray();
        if (kind is not [var only] || feature.Text(only) is not { Length: > 0 } column)
        {
            feature.Problems.Add(feature.Node, "feature: name exactly one of column, compass, cycle or category, each with a column");
            return [];
        }

        var period = feature.Number("period", value => value > 0, "a number above 0");
        if (only == "cycle" && period is null)
        {
            feature.Problems.Add(feature.Node, "feature: a cycle needs its period, such as period: 24");
        }

        return
        [
            new()
            {
                Column = column,
                Kind = only == "column" ? "value" : only,
                Period = period ?? 1,
                Offset = feature.Number("offset") ?? 0,
            },
        ];
    }

    private RowsSpec Rows()
    {
        if (fields.Mapping("rows") is not { } node)
        {
            return new();
        }

        var rows = new Fields(node, "rows", JobKeys.Rows, fields.Problems);
        return new()
        {
            Where = rows.Mapping("where") is { } where
                ? TopologyReader
                    .Texts(rows, "where", where)
                    .DistinctBy(entry => entry.Key.Text)
                    .ToDictionary(entry => entry.Key.Text, entry => entry.Value.Text, StringComparer.Ordinal)
                : new Dictionary<string, string>(StringComparer.Ordinal),
            From = rows.Mapping("from") is { } from ? NumbersOf(from, "from") : [],
            Before = rows.Mapping("before") is { } before ? NumbersOf(before, "before") : [],
            First = rows.Whole("first", 0) ?? 0,
            Count = rows.Whole("count", 1),
            Every = rows.Whole("every", 1) ?? 1,
        };
    }

    private List<KeyValuePair<string, double>> NumbersOf(SpecMapping mapping, string key)
    {
        var numbers = new List<KeyValuePair<string, double>>();
        foreach (var (name, scalar) in TopologyReader.Texts(fields, key, mapping).DistinctBy(entry => entry.Key.Text))
        {
            if (Fields.TryNumber(scalar, out var value))
            {
                numbers.Add(new(name.Text, value));
            }
            else
            {
                fields.Wrong(scalar, $"{key} '{name.Text}'", "a number");
            }
        }

        return numbers;
    }

    [GeneratedRegex(
        @"^(?<stem>.*?)(?<first>\d{1,9})\.\.\k<stem>(?<last>\d{1,9})$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Range();
}
