using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Appends inputs for the measured columns, and nodes that turn them into scaled features in double.</summary>
/// <remarks>
/// All plain values share one set of nodes, and all cycles share another. Only text columns increase the number of nodes.
/// </remarks>
internal sealed class ColumnFeatures
{
    private readonly GraphProto _graph;
    private readonly GraphWriter _writer;
    private readonly DataDescription _description;
    private readonly MeasuredColumns _columns;
    private readonly Value _numbers;
    private readonly Dictionary<string, Value> _texts = new(StringComparer.Ordinal);

    // Pieces of the row, and the place of each of their columns in the model's order.
    private readonly List<Value> _pieces = [];
    private readonly List<int> _places = [];

    public ColumnFeatures(GraphProto graph, GraphWriter writer, DataDescription description)
    {
        _graph = graph;
        _writer = writer;
        _description = description;
        _columns = MeasuredColumns.Of(description);
        if (_columns.Numbers.Count > 0)
        {
            _numbers = writer.Input(Preparation.Numbers, DataType.Float, [Preparation.Rows, _columns.Numbers.Count]);
        }

        foreach (var column in _columns.Texts)
        {
            _texts[column] = writer.Input(column, DataType.String, [Preparation.Rows, 1]);
        }
    }

    /// <summary>
    /// Appends the nodes and returns the features as double [rows, features], in the model's order. A missing value is NaN.
    /// </summary>
    public Value Append()
    {
        var features = _description
            .Features.Zip(PlacesOf(_description.Features))
            .Where(feature => feature.First.Width > 0)
            .ToLookup(feature => feature.First.Kind);
        AppendNumbers([.. features["value"], .. features["lag"], .. features[CalendarFeatures.Kind]], Values);
        AppendNumbers([.. features["cycle"]], Cycles);
        AppendNumbers([.. features[ChangeFeatures.Kind]], Changes);
        foreach (var (feature, place) in features["compass"].Concat(features["category"]))
        {
            _pieces.Add(feature.Kind == "compass" ? Compass(feature) : Category(feature));
            _places.AddRange(Enumerable.Range(place, feature.Width));
        }

        var joined = _pieces.Count == 1 ? _pieces[0] : _writer.Op("Concat", [.. _pieces], Attributes.Of("axis", 1L));
        return Select(joined, _places.Count, [.. Enumerable.Range(0, _places.Count).OrderBy(column => _places[column])]);
    }

    private static IEnumerable<int> PlacesOf(IReadOnlyList<DescribedFeature> features)
    {
        var place = 0;
        foreach (var feature in features)
        {
            yield return place;
            place += feature.Width;
        }
    }

    private void AppendNumbers((DescribedFeature Feature, int Place)[] features, Func<DescribedFeature[], Value> append)
    {
        if (features.Length > 0)
        {
            _pieces.Add(_writer.Scaled(append([.. features.Select(feature => feature.Feature)]), _description.Scale));
            _places.AddRange(features.SelectMany(feature => Enumerable.Range(feature.Place, feature.Feature.Width)));
        }
    }

    private Value Values(DescribedFeature[] features) => Columns(features, 1);

    // Sine and cosine of 2π (x − offset) / period. The runtime has no cosine for doubles, so this uses sin(x + π/2).
    private Value Cycles(DescribedFeature[] features)
    {
        var offset = _writer.Store([.. features.SelectMany(feature => Enumerable.Repeat(feature.Offset ?? 0, 2))]);
        var period = _writer.Store([.. features.SelectMany(feature => Enumerable.Repeat(feature.Period ?? 1, 2))]);
        var quarter = _writer.Store([.. features.SelectMany(_ => new[] { 0, Math.PI / 2 })]);
        return _writer.Op("Sin", (_writer.Store([2 * Math.PI]) * (Columns(features, 2) - offset) / period) + quarter);
    }

    // Each change is followed by 1 if it is known. An unknown change gives two zeros.
    private Value Changes(DescribedFeature[] features)
    {
        var newer = features.Select(feature => ChangeFeatures.PlaceOf(ChangeFeatures.NewerInputOf(feature), _columns.Numbers));
        var changes =
            Columns(features, 2)
            - Select(_numbers, _columns.Numbers.Count, [.. newer.SelectMany(place => new[] { place, place })]).ToFloat();
        var pairs =
            (changes * _writer.Store([.. features.SelectMany(_ => new[] { 1.0, 0 })]))
            + _writer.Store([.. features.SelectMany(_ => new[] { 0, 1.0 })]);
        return _writer.Op("IsNaN", pairs).Choose(_writer.Scalar(0), pairs);
    }

    private Value Compass(DescribedFeature feature)
    {
        // The last row of the table is for any text that is not a compass point.
        var points = CompassPoints.Names.Length;
        double[] table =
        [
            .. Enumerable
                .Range(0, points)
                .Select(point => Math.SinCos(2 * Math.PI * point / points))
                .SelectMany(turn => new[] { turn.Sin, turn.Cos }),
            double.NaN,
            double.NaN,
        ];
        var point = _writer.Op("Squeeze", Code(feature, CompassPoints.Names), _writer.Integers(1));
        return _writer.Scaled(
            _writer.Op("Gather", [_writer.Store([points + 1, 2], table), point], Attributes.Of("axis", 0L)),
            _description.Scale
        );
    }

    private Value Category(DescribedFeature feature)
    {
        var values = feature.Values ?? [];
        return _writer
            .Op("Equal", Code(feature, values), _writer.Integers([.. Enumerable.Range(0, values.Count).Select(value => (long)value)]))
            .ToFloat();
    }

    // The index of each text, int64 [rows, 1]. An unknown text gets the number of known texts.
    private Value Code(DescribedFeature feature, IReadOnlyList<string> texts)
    {
        var keys = texts
            .Index()
            .SelectMany(text => SpellingsOf(feature, text.Item), static (text, key) => (Key: key, Index: (long)text.Index))
            .DistinctBy(static one => one.Key, StringComparer.Ordinal)
            .ToList();
        var code = _writer.Op(
            "LabelEncoder",
            [_texts[feature.Column]],
            Attributes.Of("keys_strings", keys.ConvertAll(static one => one.Key)),
            Attributes.Of("values_int64s", keys.Select(static one => one.Index)),
            Attributes.Of("default_int64", (long)texts.Count)
        );
        _graph.Node[^1].Domain = PredictorGraph.MlDomain;
        return code;
    }

    // ONNX folds the case only with a locale, which a gateway may lack. So the graph lists the usual spellings.
    private static IEnumerable<string> SpellingsOf(DescribedFeature feature, string text)
    {
        var lower = string.Concat(text.Select(char.ToLowerInvariant));
        string[] usual = [text, text.ToUpperInvariant(), lower, string.Concat(text.Take(1).Concat(lower.Skip(1)).Select(Capital))];
        return usual.Where(spelling => feature.Comparer.Equals(spelling, text));

        static char Capital(char letter, int at) => at == 0 ? char.ToUpperInvariant(letter) : letter;
    }

    // Selects the column of each feature, and repeats each column the given number of times.
    private Value Columns(DescribedFeature[] features, int times)
    {
        var index = _columns.Numbers.Index().ToDictionary(column => column.Item, column => column.Index, StringComparer.Ordinal);
        return Select(_numbers, _columns.Numbers.Count, [.. features.SelectMany(feature => Enumerable.Repeat(index[feature.Input], times))])
            .ToFloat();
    }

    private Value Select(Value columns, int width, int[] indices) =>
        indices.SequenceEqual(Enumerable.Range(0, width))
            ? columns
            : _writer.Op("Gather", [columns, _writer.Integers([.. indices.Select(index => (long)index)])], Attributes.Of("axis", 1L));
}
