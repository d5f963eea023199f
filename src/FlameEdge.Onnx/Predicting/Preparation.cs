using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Appends nodes that prepare measured rows exactly as the data loader does. They run the same operations in the same order, in double, and
/// round once to float32.
/// </summary>
internal sealed class Preparation
{
    /// <summary>The input of all columns that hold numbers, or of images, arrays and raw windows.</summary>
    public const string Numbers = "numbers";

    /// <summary>The input for the mean of each feature, if trainers standardize by their own rows.</summary>
    public const string Mean = "mean";

    /// <summary>The input for the deviation of each feature, if trainers standardize by their own rows.</summary>
    public const string Deviation = "deviation";

    /// <summary>The name of the batch dimension, whose size is not fixed.</summary>
    public const string Rows = "rows";

    private readonly GraphProto _graph;
    private readonly GraphWriter _writer;
    private readonly DataDescription _description;

    private Preparation(GraphProto graph, GraphWriter writer, DataDescription description)
    {
        _graph = graph;
        _writer = writer;
        _writer.Precision = DataType.Double;
        _description = description;
    }

    /// <summary>Writes the inputs and all steps into a graph. Returns the prepared rows, float32 [rows, …].</summary>
    public static Value Append(GraphProto graph, GraphWriter writer, DataDescription description) =>
        new Preparation(graph, writer, description).Standardized();

    /// <summary>Writes the inputs and the steps before standardization. Returns double [rows, …], with NaN for missing values.</summary>
    public static Value AppendMeasured(GraphProto graph, GraphWriter writer, DataDescription description) =>
        new Preparation(graph, writer, description).Measured();

    /// <summary>The shape of the means and of the deviations. It repeats the figure of a channel or column over all its values.</summary>
    public static long[] FigureShape(DataDescription description) =>
        [.. description.SampleShape.Select((size, axis) => axis == 0 || description.ScaleCount == description.Width ? size : 1L)];

    private Value Standardized()
    {
        // Creates the inputs first, because callers rely on their names. Nodes can take any name.
        var figures = Figures();
        var features = Measured();
        if (figures is var (mean, deviation))
        {
            features = (features - mean) / deviation;
            features = _writer.Op("IsNaN", features).Choose(_writer.Scalar(0), features);
            features = _description.LimitsFeatures ? Limited(features) : features;
        }

        return _writer.Op("Cast", [features], Attributes.Of("to", (long)DataType.Float));
    }

    private Value Limited(Value features)
    {
        const float Most = (float)DataDescription.MostDeviations;
        return _writer.Op("IsInf", features).Choose(features, _writer.Op("Clip", features, _writer.Scalar(-Most), _writer.Scalar(Most)));
    }

    private Value Measured() =>
        _description.Axes is not { } axes
            ? new ColumnFeatures(_graph, _writer, _description).Append()
            : _writer.Scaled(_writer.Input(Numbers, DataType.Float, [Rows, .. axes.Cast<object>()]).ToFloat(), _description.Scale);

    private (Value Mean, Value Deviation)? Figures()
    {
        switch (_description.Standardize)
        {
            case "none":
                return null;
            case "local":
                return (Default(Mean, 0), Default(Deviation, 1));
            default:
                var figures = StandardFigures.Of(_description);
                return (
                    _writer.Store(FigureShape(_description), figures.Mean),
                    _writer.Store(FigureShape(_description), figures.Deviation)
                );
        }
    }

    // An optional input, with a stored default value.
    private Value Default(string name, double value)
    {
        var shape = FigureShape(_description);
        var input = _writer.Input(name, DataType.Double, shape.Cast<object>());
        _graph.Initializer.Add(Tensors.Of(input.Name, shape, Enumerable.Repeat(value, _description.ScaleCount).ToArray()));
        return input;
    }
}
