using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using static System.FormattableString;
using static FlameEdge.Onnx.CExport.CSource;

namespace FlameEdge.Onnx.CExport;

/// <summary>The row that trees or a network read: the caller's raw values, with a sine and a cosine in place of each cycle.</summary>
internal sealed class RowCode
{
    private readonly List<FeatureScale> _scales = [];
    private readonly List<string> _values = [];
    private readonly List<string> _guards = [];
    private readonly bool _isAsPassed;

    public RowCode(DataDescription description)
    {
        var inputs = MeasuredColumns
            .Of(description)
            .Numbers.Index()
            .ToDictionary(static input => input.Item, static input => Invariant($"features[{input.Index}]"), StringComparer.Ordinal);
        FillsMissing = description.Standardize != "none";
        _isAsPassed = description.Width == inputs.Count;
        var figures = FillsMissing ? StandardFigures.Of(description) : null;
        foreach (var feature in description.Features)
        {
            for (var part = 0; part < feature.Width; part++)
            {
                var scale = new FeatureScale(description.Scale, figures?.Mean[_scales.Count] ?? 0, figures?.Deviation[_scales.Count] ?? 1);
                var isCycle = feature.Kind == "cycle";
                _values.Add(isCycle ? Cycle(inputs[feature.Input], feature, part, scale) : inputs[feature.Input]);
                _scales.Add(isCycle ? new(1, 0, 1) : scale);
            }

            // `model predict` gives no number without the older values, because training skips such rows.
            if (feature.Kind == "lag" && description.Measured is not null)
            {
                _guards.Add($"if (isnan({inputs[feature.Input]})) return $_none(scores);");
            }
        }
    }

    /// <summary>True if a missing value counts as the mean.</summary>
    public bool FillsMissing { get; }

    /// <summary>What remains to be done to each value of the row.</summary>
    public IReadOnlyList<FeatureScale> Scales => _scales;

    /// <summary>The statements that make <c>row</c> from <c>features</c>. Reserves their memory.</summary>
    public IEnumerable<string> Statements(CSource source)
    {
        if (_isAsPassed)
        {
            return ["const float *row = features;", .. _guards];
        }

        source.Reserve(7000 + (48L * _values.Count), 800 + ((long)sizeof(float) * _values.Count));
        return ["const float row[] = {", .. _values.Select(static value => $"    {value},"), "};", .. _guards];
    }

    // Computes and standardizes in double, as the predictor does, so that trees take the same branches.
    private static string Cycle(string input, DescribedFeature feature, int part, FeatureScale scale)
    {
        var angle = $"{Literal(2 * Math.PI)} * ((double){input} - {Literal(feature.Offset ?? 0)}) / {Literal(feature.Period ?? 1)}";
        var sine = $"sin({angle} + {Literal(part * Math.PI / 2)})";
        return $"(float)(({sine} * {Literal(scale.Scale)} - {Literal(scale.Mean)}) / {Literal(scale.Deviation)})";
    }
}
