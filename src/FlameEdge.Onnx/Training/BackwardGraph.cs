using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Kernels;
using FlameEdge.Onnx.Losses;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Training;

/// <summary>A forward model with its loss and the gradients of its trainable tensors, which have become graph inputs.</summary>
internal sealed class BackwardGraph
{
    private readonly Differentiation _gradients;

    /// <summary>
    /// Differentiates <paramref name="loss"/> with respect to <paramref name="trainables"/>. <paramref name="forward"/> is not changed.
    /// </summary>
    /// <param name="forward">The forward model.</param>
    /// <param name="trainables">Initializers to learn.</param>
    /// <param name="loss">The loss to minimize.</param>
    /// <param name="wanted">Other values that need a gradient, even if no trainable tensor precedes them.</param>
    /// <param name="scale">The factor that all gradients are multiplied by.</param>
    /// <param name="isEvaluation">True to differentiate the evaluation form, which has no masks and does not update buffers.</param>
    /// <exception cref="ModelMismatchException">
    /// A trainable is missing or not float32, or a gradient cannot be formed; the message lists why.
    /// </exception>
    public BackwardGraph(
        ForwardGraph forward,
        IReadOnlyList<string> trainables,
        ILoss loss,
        IReadOnlyList<string>? wanted = null,
        float scale = 1,
        bool isEvaluation = false
    )
    {
        foreach (var name in trainables)
        {
            CheckTrainable(forward, name);
        }

        Form = TrainingForm.Of(forward);
        Buffers = isEvaluation ? [.. Form.Buffers.Select(buffer => buffer with { Next = buffer.Name })] : Form.Buffers;
        var graph = isEvaluation ? EvaluationForm.Of(forward) : Form.Graph;
        Model = graph.WithInputs([.. trainables, .. Buffers.Select(buffer => buffer.Name)]);
        var path = new GradientPath(Model.Graph, forward.Name, trainables, loss.Outputs, wanted ?? []);
        Model.Graph.Output.Clear();

        Writer = new GraphWriter(Model.Graph);
        Trainables = [.. trainables.Select(name => forward.Initializers[name])];
        var terms = loss.Append(Writer, graph.Types);
        Loss = terms.Loss;
        _gradients = new Differentiation(path, graph.Types, Writer);
        _gradients.Sweep(terms.Seeds.Select(seed => (seed.Value, scale * seed.Gradient)), forward.Name);
        Generator = isEvaluation || Form.Draws.Count == 0 ? null : SeededDraw.Chain(Model.Graph, Writer, Form.Draws, graph.Types);
    }

    /// <summary>The model. It has no outputs until the caller adds them with <see cref="GraphWriter.Output"/>.</summary>
    public ModelProto Model { get; }

    /// <summary>The forward model as it is trained.</summary>
    public TrainingForm Form { get; }

    /// <summary>The input for the state of the random generator, and its state after all draws. Null if nothing is drawn.</summary>
    public (Value First, Value Last)? Generator { get; }

    /// <summary>The model's inputs for running statistics. The forward pass updates them, except in the evaluation form.</summary>
    public IReadOnlyList<StateBuffer> Buffers { get; }

    /// <summary>The writer that appends nodes to the model.</summary>
    public GraphWriter Writer { get; }

    /// <summary>The tensors that are learned, with their first values.</summary>
    public IReadOnlyList<TensorProto> Trainables { get; }

    /// <summary>The loss, a float32 scalar.</summary>
    public Value Loss { get; }

    /// <summary>The gradient of a value between a trainable or wanted value and the loss. Null if no gradient reaches the value.</summary>
    public Value? GradientOf(string value) => _gradients.GradientOf(value);

    private static void CheckTrainable(ForwardGraph forward, string name)
    {
        if (!forward.Initializers.TryGetValue(name, out var tensor))
        {
            throw new ModelMismatchException($"{forward.Name} has no tensor '{name}' to train");
        }

        if (tensor.DataType != (int)DataType.Float)
        {
            throw new ModelMismatchException($"{forward.Name}: '{name}' is {(DataType)tensor.DataType}; only float32 is trained");
        }
    }
}
