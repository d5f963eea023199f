using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Kernels;
using FlameEdge.Onnx.Losses;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Parameters;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Training;

/// <summary>
/// The graph of one optimizer step. It takes data, parameters and optimizer state, and returns the loss, the next parameters and the next
/// state.
/// </summary>
internal sealed class TrainingGraph
{
    private readonly BackwardGraph _backward;

    /// <summary>Differentiates <paramref name="loss"/> and appends a step of <paramref name="rule"/>.</summary>
    /// <param name="forward">The forward model, which stays as it is.</param>
    /// <param name="trainables">Initializers to learn.</param>
    /// <param name="loss">The loss to minimize.</param>
    /// <param name="rule">How a gradient becomes a step.</param>
    /// <param name="isEvaluation">True to use the evaluation form, which has no masks and does not update buffers.</param>
    /// <exception cref="Diagnostics.ModelMismatchException">The model cannot be trained; the message lists why.</exception>
    public TrainingGraph(ForwardGraph forward, IReadOnlyList<string> trainables, ILoss loss, StepRule rule, bool isEvaluation = false)
    {
        Rule = rule;
        _backward = new BackwardGraph(forward, trainables, loss, scale: rule.Optimizer.GradientScale, isEvaluation: isEvaluation);
        Generator = _backward.Generator is var (first, last) ? (first.Name, Writer.Output(last, "generator.next")) : null;
        Data =
        [
            .. Model
                .Graph.Input.Select(input => input.Name)
                .Except(trainables)
                .Except(_backward.Buffers.Select(buffer => buffer.Name))
                .Where(name => name != Generator?.Name),
        ];
        Loss = Writer.Output(_backward.Loss, "loss");
        Value[] scalars = [.. rule.Optimizer.Scalars.Select(name => Writer.Input(name, DataType.Float, []))];
        Scalars = [.. scalars.Select(scalar => scalar.Name)];
        var slopes = Slopes();
        Parameters = [.. _backward.Trainables.Select(tensor => Append(tensor, slopes.GetValueOrDefault(tensor.Name), scalars))];
        Buffers = [.. _backward.Buffers.Select(Append)];
        ReluFusion.Apply(Model.Graph);
    }

    /// <summary>The model to run.</summary>
    public ModelProto Model => _backward.Model;

    /// <summary>How a gradient becomes a step.</summary>
    public StepRule Rule { get; }

    /// <summary>The names of the data inputs, such as samples and labels. Excludes parameters, state and scalars.</summary>
    public IReadOnlyList<string> Data { get; }

    /// <summary>The input and the output with the state of the random generator; null if nothing is drawn.</summary>
    public (string Name, string Next)? Generator { get; }

    /// <summary>Names of the optimizer's scalar inputs, in its order.</summary>
    public IReadOnlyList<string> Scalars { get; }

    /// <summary>The name of the loss output, a float32 scalar. The loss is computed with the parameters before the step.</summary>
    public string Loss { get; }

    /// <summary>The tensors that are learned.</summary>
    public IReadOnlyList<TrainedTensor> Parameters { get; }

    /// <summary>The tensors that the forward pass updates without a gradient. They have no optimizer state.</summary>
    public IReadOnlyList<TrainedTensor> Buffers { get; }

    /// <summary>The tensors that each step passes to the next: <see cref="Parameters"/>, then <see cref="Buffers"/>.</summary>
    public IReadOnlyList<TrainedTensor> State => [.. Parameters, .. Buffers];

    private GraphWriter Writer => _backward.Writer;

    /// <summary>The flat buffer that holds <see cref="State"/>, in its order.</summary>
    public ParameterLayout ToLayout() =>
        ParameterLayout
            .Of(Entries(Parameters, ParameterKind.Trainable).Concat(Entries(Buffers, ParameterKind.Buffer)))
            .WithVariances(name => _backward.Buffers.Any(buffer => buffer.IsVariance && buffer.Name == name));

    private static IEnumerable<(string, IReadOnlyList<int>, ParameterKind)> Entries(
        IReadOnlyList<TrainedTensor> tensors,
        ParameterKind kind
    ) => tensors.Select(tensor => (tensor.Name, (IReadOnlyList<int>)[.. tensor.Shape.Select(size => checked((int)size))], kind));

    // The optimizer's input for each tensor that the loss depends on.
    private Dictionary<string, Slope> Slopes()
    {
        var slopes = new Dictionary<string, Slope>(StringComparer.Ordinal);
        var used = new HashSet<Value>();
        foreach (var tensor in _backward.Trainables)
        {
            if (_backward.GradientOf(tensor.Name) is { } gradient)
            {
                // Two tensors may share a gradient. A term that is added for one must not affect the other.
                var own = used.Add(gradient) ? gradient : Writer.Op("Identity", gradient);
                slopes.Add(tensor.Name, Pulled(tensor, own));
            }
        }

        if (Rule.ClipNorm is { } limit)
        {
            var limited = Clipping.Limit([.. slopes.Values.Select(slope => slope.Gradient)], limit, Rule.Optimizer.GradientScale);
            foreach (var ((name, slope), gradient) in slopes.ToList().Zip(limited))
            {
                slopes[name] = slope with { Gradient = gradient };
            }
        }

        return slopes;
    }

    private Slope Pulled(TensorProto tensor, Value gradient)
    {
        var slope = new Slope(gradient, null, null);
        if (Rule.IsCorrected)
        {
            var correction = Input(tensor, "correction");
            slope = slope with { Gradient = slope.Gradient.PlusMultiple(1, correction), Correction = correction.Name };
        }

        if (Rule.Proximal > 0)
        {
            var anchor = Input(tensor, "anchor");
            var pull = (Rule.Optimizer.GradientScale * Rule.Proximal) * (Writer.Existing(tensor.Name) - anchor);
            slope = slope with { Gradient = slope.Gradient + pull, Anchor = anchor.Name };
        }

        return slope;
    }

    private Value Input(TensorProto tensor, string what) =>
        Writer.Input($"{tensor.Name}.{what}", DataType.Float, tensor.Dims.Cast<object>());

    private TrainedTensor Append(StateBuffer buffer) =>
        new(
            buffer.Name,
            [.. _backward.Form.Graph.Initializers[buffer.Name].Dims],
            Writer.Output(Writer.Existing(buffer.Next), $"{buffer.Name}.next"),
            []
        );

    private TrainedTensor Append(TensorProto tensor, Slope? slope, Value[] scalars)
    {
        var parameter = Writer.Existing(tensor.Name);
        Value[] slots = [.. Rule.Optimizer.Slots.Select(slot => Input(tensor, slot))];

        // A tensor that the loss does not depend on stays unchanged, even with weight decay.
        var next = slope is null ? new OptimizerStep(parameter, slots) : Rule.Optimizer.Step(parameter, slope.Gradient, slots, scalars);
        return new TrainedTensor(
            tensor.Name,
            [.. tensor.Dims],
            Writer.Output(next.Parameter, $"{tensor.Name}.next"),
            [.. slots.Zip(next.Slots, (slot, after) => (slot.Name, Writer.Output(after, $"{slot.Name}.next")))],
            slope?.Anchor,
            slope?.Correction
        );
    }

    private sealed record Slope(Value Gradient, string? Anchor, string? Correction);
}

/// <summary>The names of a tensor's inputs and outputs in the training graph.</summary>
/// <param name="Name">The input.</param>
/// <param name="Shape">Its dimensions.</param>
/// <param name="Next">The output with its next value.</param>
/// <param name="Slots">Inputs and outputs of the optimizer's state.</param>
/// <param name="Anchor">The input with the value it is pulled towards, or null.</param>
/// <param name="Correction">The input with the vector that is added to its gradient, or null.</param>
internal sealed record TrainedTensor(
    string Name,
    long[] Shape,
    string Next,
    IReadOnlyList<(string Name, string Next)> Slots,
    string? Anchor = null,
    string? Correction = null
);
