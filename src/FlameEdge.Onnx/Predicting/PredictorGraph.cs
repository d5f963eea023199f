using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Solving;
using FlameEdge.Topology;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Builds a predictor's graph: row preparation, then the learned network, then probabilities or values in their own unit.
/// </summary>
internal sealed class PredictorGraph
{
    /// <summary>The domain of the operators that look texts up and that hold trees; imported only if one of them is used.</summary>
    public const string MlDomain = "ai.onnx.ml";

    private const int TextOpset = 2;
    private const string ClassIndex = "class_index";

    /// <summary>The output with the probability of each class.</summary>
    public const string Probabilities = "probabilities";

    /// <summary>The output of the network itself.</summary>
    public const string Logits = "logits";

    /// <summary>The output of a model that gives measured values.</summary>
    public const string Values = "values";

    /// <summary>The output of an autoencoder: the mean square of the differences between a prepared row and the network's answer.</summary>
    public const string Error = "error";

    /// <summary>The output that is true if an autoencoder's error is above its limit.</summary>
    public const string Unusual = "unusual";

    private readonly ModelProto _network;
    private readonly ValueInfoProto _input;
    private readonly string _logits;
    private readonly DataDescription _description;
    private readonly GraphProto _graph;
    private readonly GraphWriter _writer;
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    private PredictorGraph(ModelProto network, DataDescription description)
    {
        _network = network;
        _description = description;
        var stored = network.Graph.Initializer.Select(tensor => tensor.Name).ToHashSet(StringComparer.Ordinal);
        _input = network.Graph.Input.Single(input => !stored.Contains(input.Name));
        _logits = (network.Graph.Output.FirstOrDefault(output => output.Name == Logits) ?? network.Graph.Output[0]).Name;
        _graph = new GraphProto { Name = network.Graph.Name };
        _writer = new GraphWriter(_graph);
        _names[_logits] = _writer.Fresh(GivesMap ? PatchNetwork.Map : Logits);
        string[] outputs =
            description.PredictsInput ? [Error, Unusual]
            : description.Measured is null ? [Probabilities, .. HasClassIndex(description) ? [ClassIndex] : Array.Empty<string>()]
            : [Values];
        Array.ForEach(outputs, output => _writer.Fresh(output));
    }

    private bool GivesMap => _description.PredictsInput && _network.Graph.Name == PatchNetwork.Map;

    /// <summary>Builds the predictor of a network that this engine exported. The network is not changed.</summary>
    /// <exception cref="ModelMismatchException">The network's input does not match the rows of the description.</exception>
    public static ModelProto Of(ModelProto network, DataDescription description, LossKind loss, double? limit) =>
        new PredictorGraph(network, description).Build(loss, limit);

    /// <summary>Builds a predictor that ends with the network's <see cref="Logits"/>.</summary>
    /// <inheritdoc cref="Of" path="/exception"/>
    public static ModelProto OfOutputs(ModelProto network, DataDescription description)
    {
        var graph = new PredictorGraph(network, description);
        graph.AppendNetwork();
        var output = network.Graph.Output[0].Clone();
        output.Name = Logits;
        graph._graph.Output.Add(output);
        return graph.ToModel();
    }

    // Returns the prepared rows.
    private Value AppendNetwork()
    {
        var rows = Preparation.Append(_graph, _writer, _description);
        _names[_input.Name] = Shaped(rows).Name;
        _writer.Precision = DataType.Float;
        CopyNetwork();
        return rows;
    }

    private ModelProto Build(LossKind loss, double? limit)
    {
        var rows = AppendNetwork();
        if (_description.PredictsInput)
        {
            AppendError(rows, limit);
        }
        else if (_description.Measured is { } labels)
        {
            AppendValues([.. labels.Select(static label => label.Scaled)]);
        }
        else
        {
            AppendProbabilities(loss);
            if (HasClassIndex(_description))
            {
                AppendClassIndex();
            }
        }

        return ToModel();
    }

    private ModelProto ToModel()
    {
        var model = new ModelProto
        {
            IrVersion = _network.IrVersion,
            ProducerName = "FlameEdge",
            Graph = _graph,
        };
        model.OpsetImport.AddRange(_network.OpsetImport.Where(import => import.Domain != MlDomain));
        model.OpsetImport.AddRange(TextImport());
        return model;
    }

    private void AppendError(Value rows, double? limit)
    {
        _ = GivesMap ? LargestOfMap() : MeanSquare(rows);
        Name(Error, DataType.Float, 1);
        if (limit is { } largest)
        {
            _writer.Existing(Error).Above((float)largest);
            Name(Unusual, DataType.Bool, 1);
        }

        if (GivesMap)
        {
            var sizes = _network.Graph.Output[0].Type.TensorType.Shape.Dim.Skip(1).Select(static size => (object)(int)size.DimValue);
            _graph.Output.Add(GraphWriter.ValueInfo(PatchNetwork.Map, DataType.Float, [Preparation.Rows, .. sizes]));
        }
    }

    private Value LargestOfMap() =>
        _writer.Op("Flatten", [_writer.Op("GlobalMaxPool", _writer.Existing(PatchNetwork.Map).Unsqueeze(1))], Attributes.Of("axis", 1));

    private Value MeanSquare(Value rows)
    {
        var (target, width) = _names.TryGetValue(TextureGraph.Target, out var texture)
            ? (_writer.Existing(texture), Texture.Count)
            : (rows, _description.Width);
        var difference = _writer.Existing(Logits) - _writer.Op("Flatten", [target], Attributes.Of("axis", 1));
        return (difference * difference).Sum([1], keep: true) / _writer.Scalar(width);
    }

    // Makes the last node's result an output.
    private void Name(string output, DataType type, object width)
    {
        _graph.Node[^1].Output[0] = output;
        _graph.Output.Add(GraphWriter.ValueInfo(output, type, [Preparation.Rows, width]));
    }

    // Computes in double, because a value may be large relative to its deviation.
    private void AppendValues(NumberLabel[] labels)
    {
        if (labels[0].IsClass)
        {
            _writer.Op("Sigmoid", _writer.Existing(Logits));
            Name(Values, DataType.Float, "labels");
            return;
        }

        var outputs = _writer.Op("Cast", [_writer.Existing(Logits)], Attributes.Of("to", (long)DataType.Double));
        _writer.Precision = DataType.Double;
        var values =
            (outputs * _writer.Store([.. labels.Select(static label => label.Deviation)]))
            + _writer.Store([.. labels.Select(static label => label.Mean)]);
        _writer.Op(
            "Cast",
            [_description.LearnsChange ? values + PresentValues(labels) : values],
            Attributes.Of("to", (long)DataType.Float)
        );
        Name(Values, DataType.Float, "labels");
    }

    // A missing present value counts as the mean, as it does among the features.
    private Value PresentValues(NumberLabel[] labels)
    {
        var numbers = MeasuredColumns.Of(_description).Numbers;
        var places = _writer.Integers([.. labels.Select(label => (long)ChangeFeatures.PlaceOf(label.Column, numbers))]);
        var present = _writer.Op("Gather", [_writer.Existing(Preparation.Numbers), places], Attributes.Of("axis", 1L)).ToFloat();
        return _writer.Op("IsNaN", present).Choose(_writer.Store([.. labels.Select(static label => label.ForScores().Mean)]), present);
    }

    private void AppendProbabilities(LossKind loss)
    {
        var logits = _writer.Existing(Logits);
        _ = loss switch
        {
            LossKind.CrossEntropy => _writer.Op("Softmax", [logits], Attributes.Of("axis", -1L)),
            LossKind.BinaryCrossEntropy => _writer.Op("Sigmoid", logits),

            // Squared error against zeros and ones is smallest at the share of ones. The outputs therefore approximate probabilities.
            _ => _writer.Op("Clip", logits, _writer.Scalar(0), _writer.Scalar(1)),
        };
        _graph.Node[^1].Output[0] = Probabilities;
        foreach (var output in new[] { Logits, Probabilities })
        {
            _graph.Output.Add(GraphWriter.ValueInfo(output, DataType.Float, [Preparation.Rows, "classes"]));
        }
    }

    // A model of release 0.5.0 or older keeps the bytes of its predictor.
    private static bool HasClassIndex(DataDescription description) => description.SkipsFailedReads || description.ClassWeights is not null;

    private void AppendClassIndex()
    {
        var weighted = _writer.Existing(Probabilities);
        if (_description.ClassWeights is { } weights)
        {
            weighted *= _writer.Tensor(
                [_description.Count],
                [.. Enumerable.Range(0, _description.Count).Select(index => ClassWeights.At(weights, index))]
            );
        }

        _writer.Op("ArgMax", [weighted], Attributes.Of("axis", 1L), Attributes.Of("keepdims", 1L));
        Name(ClassIndex, DataType.Int64, 1);
    }

    // An image network may need a flat row reshaped into rows and columns.
    private Value Shaped(Value rows)
    {
        long[] sizes = [.. (_input.Type.TensorType.Shape?.Dim ?? []).Skip(1).Select(size => size.DimValue)];
        if (sizes.Aggregate(1.0, (product, size) => product * size) != _description.Width)
        {
            throw new ModelMismatchException(
                $"the model takes rows of [{string.Join(", ", sizes)}], but the job's data description makes {_description.Width} features"
            );
        }

        return sizes.SequenceEqual(_description.SampleShape.Select(size => (long)size)) ? rows : rows.Reshape([0, .. sizes]);
    }

    // Renames values of the network whose names collide with a column.
    private void CopyNetwork()
    {
        foreach (var tensor in _network.Graph.Initializer)
        {
            var copy = tensor.Clone();
            copy.Name = NameOf(tensor.Name);
            _graph.Initializer.Add(copy);
        }

        foreach (var node in _network.Graph.Node)
        {
            var copy = node.Clone();
            Rename(copy.Input);
            Rename(copy.Output);
            copy.Name = copy.Output.First(output => output.Length > 0);
            _graph.Node.Add(copy);
        }
    }

    private void Rename(Google.Protobuf.Collections.RepeatedField<string> values)
    {
        for (var i = 0; i < values.Count; i++)
        {
            values[i] = values[i].Length == 0 ? "" : NameOf(values[i]);
        }
    }

    private string NameOf(string value)
    {
        if (!_names.TryGetValue(value, out var name))
        {
            _names[value] = name = _writer.Fresh(value);
        }

        return name;
    }

    private IEnumerable<OperatorSetIdProto> TextImport()
    {
        var known = _network.OpsetImport.Where(import => import.Domain == MlDomain);
        return _description.Features.Any(MeasuredColumns.IsText)
            ? [new OperatorSetIdProto { Domain = MlDomain, Version = known.Select(import => import.Version).Append(TextOpset).Max() }]
            : known;
    }
}
