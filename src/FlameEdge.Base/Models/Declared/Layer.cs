namespace FlameEdge.Models.Declared;

/// <summary>One layer of a declared model. Every engine builds it with the same tensors and names.</summary>
/// <param name="Shape">The dimensions of one sample at the layer's output.</param>
public abstract record Layer(IReadOnlyList<int> Shape);

/// <summary>y = x Wᵀ + b, with <c>{Name}.weight</c> [outputs, inputs] and <c>{Name}.bias</c> [outputs].</summary>
/// <param name="Name">The prefix of the layer's tensor names.</param>
/// <param name="Inputs">Features in.</param>
/// <param name="Outputs">Features out.</param>
internal sealed record LinearLayer(string Name, int Inputs, int Outputs) : Layer([Outputs]);

/// <summary>
/// A convolution over [channels, height, width] with square windows and stride 1, with <c>{Name}.weight</c> [channels, inputs, window,
/// window] and <c>{Name}.bias</c> [channels]. Over [channels, samples], the window has one axis.
/// </summary>
/// <param name="Name">The prefix of the layer's tensor names.</param>
/// <param name="Inputs">Channels in.</param>
/// <param name="Window">Height and width of the window.</param>
/// <param name="Padding">Zeros added at every edge.</param>
/// <param name="Shape">The output shape: [channels, height, width].</param>
internal sealed record ConvolutionLayer(string Name, int Inputs, int Window, int Padding, IReadOnlyList<int> Shape) : Layer(Shape);

/// <summary>Takes the largest value of each 2 × 2 block, or of each 2 samples. An odd row or column at the end is left out.</summary>
/// <param name="Shape">The output shape: [channels, height, width].</param>
internal sealed record MaxPoolLayer(IReadOnlyList<int> Shape) : Layer(Shape);

/// <summary>Flattens all values of a sample into one row.</summary>
/// <param name="Shape">[features].</param>
internal sealed record FlattenLayer(IReadOnlyList<int> Shape) : Layer(Shape);

/// <summary>Applies an activation function to each value.</summary>
/// <param name="Function"><c>relu</c>, <c>tanh</c> or <c>sigmoid</c>.</param>
/// <param name="Shape">Dimensions of a sample, unchanged.</param>
internal sealed record ActivationLayer(string Function, IReadOnlyList<int> Shape) : Layer(Shape);
