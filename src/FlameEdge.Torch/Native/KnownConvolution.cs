using static TorchSharp.torch;

namespace FlameEdge.Torch.Native;

/// <summary>
/// A small 2-D convolution of whole numbers. Floats add these without rounding, so the correct result does not depend on the order of
/// summation.
/// </summary>
/// <param name="Inputs">Channels that go in.</param>
/// <param name="Outputs">Channels that come out.</param>
/// <param name="Size">Height and width of the input.</param>
/// <param name="Kernel">Height and width of the kernel.</param>
/// <param name="Stride">Steps of the kernel along both axes.</param>
internal sealed record KnownConvolution(int Inputs, int Outputs, int Size, int Kernel, int Stride)
{
    private const int Batch = 2;

    // One case for each oneDNN failure seen on a processor that hides its cache sizes. The first has a wrong input gradient with few
    // channels. The second has a wrong output with channels that do not fill a vector. The third has a wrong input gradient with a stride.
    private static readonly KnownConvolution[] s_all = [new(3, 4, 6, 3, 1), new(17, 20, 6, 3, 1), new(48, 16, 7, 3, 2)];

    private int OutputSize => ((Size - Kernel) / Stride) + 1;

    /// <summary>True if <paramref name="convolve"/> gives the right output and gradients for every known convolution.</summary>
    public static bool AreAllRight(Func<KnownConvolution, ConvolutionResult> convolve) =>
        s_all.All(known => convolve(known).IsSameAs(known.ByHand()));

    /// <summary>Computes the expected results directly from the definition of a convolution.</summary>
    public ConvolutionResult ByHand()
    {
        var input = Numbers(Batch * Inputs * Size * Size, 7);
        var weight = Numbers(Outputs * Inputs * Kernel * Kernel, 5);
        var slope = Numbers(Batch * Outputs * OutputSize * OutputSize, 3);
        var result = new ConvolutionResult(new float[slope.Length], new float[input.Length], new float[weight.Length]);
        for (var w = 0; w < weight.Length; w++)
        {
            var column = w % Kernel;
            var row = w / Kernel % Kernel;
            var from = w / (Kernel * Kernel) % Inputs;
            var to = w / (Kernel * Kernel * Inputs);
            for (var place = 0; place < Batch * OutputSize * OutputSize; place++)
            {
                var x = place % OutputSize;
                var y = place / OutputSize % OutputSize;
                var sample = place / (OutputSize * OutputSize);
                var i = (((((sample * Inputs) + from) * Size) + (y * Stride) + row) * Size) + (x * Stride) + column;
                var o = (((((sample * Outputs) + to) * OutputSize) + y) * OutputSize) + x;
                result.Output[o] += input[i] * weight[w];
                result.InputGradient[i] += slope[o] * weight[w];
                result.WeightGradient[w] += slope[o] * input[i];
            }
        }

        return result;
    }

    /// <summary>The results of libtorch.</summary>
    public ConvolutionResult ByTorch()
    {
        using var scope = NewDisposeScope();
        var input = tensor(Numbers(Batch * Inputs * Size * Size, 7)).reshape(Batch, Inputs, Size, Size).requires_grad_();
        var weight = tensor(Numbers(Outputs * Inputs * Kernel * Kernel, 5)).reshape(Outputs, Inputs, Kernel, Kernel).requires_grad_();
        var output = nn.functional.conv2d(input, weight, strides: [Stride, Stride]);
        var slope = tensor(Numbers((int)output.numel(), 3)).reshape(output.shape);
        var gradients = autograd.grad([output], [input, weight], [slope]);
        return new(Floats(output), Floats(gradients[0]), Floats(gradients[1]));
    }

    // Whole numbers from -2 to 2, in a pattern that changes if a read is shifted.
    private static float[] Numbers(int count, int factor) =>
        [.. Enumerable.Range(0, count).Select(index => (float)((((long)index * index * factor) + index) % 11 % 5) - 2)];

    private static float[] Floats(Tensor tensor) => tensor.detach().contiguous().data<float>().ToArray();
}
