namespace FlameEdge.Models;

/// <summary>A trainer whose forward and backward passes can be called one by one, with a loss of your own between them.</summary>
internal interface IGradientSource
{
    /// <summary>The values within the model that can be watched, in the order they are computed.</summary>
    IReadOnlyList<TapPoint> TapPoints { get; }

    /// <summary>The input of the model's last chain of dense layers; null if that is the sample. A pass can record it.</summary>
    TapPoint? FrontEnd => TapPoint.LastChainIn(TapPoints) is > 0 and var first ? TapPoints[first - 1] : null;

    /// <summary>
    /// Opens a pass over the trainer's current parameters. The pass records the tap points named in <paramref name="taps"/>.
    /// </summary>
    /// <remarks>
    /// The model runs in evaluation mode: there is no dropout, and running statistics do not change. A pass is not thread-safe. Dispose it
    /// before its trainer.
    /// </remarks>
    /// <exception cref="ArgumentException">There is no such tap point.</exception>
    IGradientPass OpenPass(IReadOnlyList<string> taps);
}

/// <summary>A value within a model that can be watched.</summary>
/// <param name="Name">The engine's name of the value.</param>
/// <param name="Kind">The operator or layer that computes it, such as <c>Relu</c>.</param>
/// <param name="Shape">Dimensions of one sample's part, without the batch axis.</param>
internal sealed record TapPoint(string Name, string Kind, IReadOnlyList<int> Shape)
{
    private static readonly string[] s_dense = ["Gemm", "MatMul", "Linear"];
    private static readonly string[] s_between = ["Add", "Relu", "Dropout", "Identity", "Cast"];

    /// <summary>The index at which the last chain of dense and ReLU layers begins; the number of points if there is none.</summary>
    public static int LastChainIn(IReadOnlyList<TapPoint> points) =>
        points
            .Index()
            .Reverse()
            .TakeWhile(static point => point.Item.Shape.Count == 1 && (point.Item.IsOf(s_dense) || point.Item.IsOf(s_between)))
            .Where(static point => point.Item.IsOf(s_dense))
            .Select(static point => point.Index)
            .LastOrDefault(points.Count);

    /// <summary>The input of a model's last dense layer. It is the logits if the model has no such layer, or no other.</summary>
    internal static TapPoint LastHiddenOf(IGradientSource source)
    {
        var points = source.TapPoints;
        var last = points.Index().Skip(LastChainIn(points)).LastOrDefault(static point => point.Item.IsOf(s_dense)).Index;
        return last == 0 ? points[^1] : (source as ILayerInputs)?.InputOf(last) ?? points[last - 1];
    }

    private bool IsOf(string[] kinds) => kinds.Contains(Kind, StringComparer.OrdinalIgnoreCase);
}

/// <summary>A forward pass, followed by any number of backward passes over the same rows.</summary>
public interface IGradientPass : IDisposable
{
    /// <summary>
    /// Computes <paramref name="logits"/> [rows, classes] of <paramref name="samples"/> [rows, features], both row-major.
    /// </summary>
    void Forward(ReadOnlyMemory<float> samples, Span<float> logits);

    /// <summary>Values of tap <paramref name="tap"/> at the last forward pass, [rows, …its shape]; valid until the next pass.</summary>
    ReadOnlySpan<float> Activation(int tap);

    /// <summary>
    /// Backpropagates <paramref name="logitGradients"/>, the gradient of your loss with respect to the logits [rows, classes].
    /// </summary>
    void Backward(ReadOnlySpan<float> logitGradients);

    /// <summary>
    /// The gradient of your loss with respect to tap <paramref name="tap"/> in the last backward pass, [rows, …its shape]. It is zero if no
    /// path leads to the logits.
    /// </summary>
    ReadOnlySpan<float> ActivationGradient(int tap);

    /// <summary>The gradient of your loss for every parameter in the last backward pass, in layout order; zero for buffers.</summary>
    ReadOnlySpan<float> ParameterGradients { get; }

    /// <summary>
    /// Makes one optimizer step with the given gradient, on the rows of the last forward pass. The optimizer's state is kept until the
    /// trainer loads or trains.
    /// </summary>
    void Step(ReadOnlySpan<float> logitGradients);
}

/// <summary>A trainer that can add a vector to the gradient at each step, as SCAFFOLD and FedDyn need it.</summary>
/// <seealso href="https://arxiv.org/abs/1910.06378">Karimireddy et al. 2020, algorithm 1, line 10</seealso>
internal interface IGradientCorrection
{
    /// <summary>
    /// Adds <paramref name="correction"/> to every later gradient. It is in layout order, and its values at buffers are ignored. An empty
    /// span means no correction.
    /// </summary>
    /// <exception cref="ArgumentException">The length is neither 0 nor that of the layout.</exception>
    void SetCorrection(ReadOnlySpan<float> correction);
}
