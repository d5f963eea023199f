namespace FlameEdge.Onnx.Kernels;

/// <summary>The float32 inputs and outputs of one run of an operator. They are valid until that run ends.</summary>
/// <param name="context">The runtime's handle of the run.</param>
/// <param name="room">Room for <see cref="MaxAxes"/> sizes, so that a step allocates nothing.</param>
internal readonly unsafe ref struct KernelCall(nint context, long* room)
{
    /// <summary>The most axes that a tensor of our own operators may have.</summary>
    public const int MaxAxes = 64;

    /// <summary>The sizes of an input. They are valid until the next call of this method.</summary>
    public ReadOnlySpan<long> ShapeOf(int input) => OrtApi.Shape(OrtApi.Input(context, input), new(room, MaxAxes));

    /// <summary>The values of an input, which must have this number of them. Kernels rely on that when they use pointers.</summary>
    /// <exception cref="InvalidOperationException">The input has another size.</exception>
    public ReadOnlySpan<float> Input(int input, long length)
    {
        var value = OrtApi.Input(context, input);
        var own = LengthOf(OrtApi.Shape(value, stackalloc long[MaxAxes]));
        return own == length
            ? new(OrtApi.Data(value), own)
            : throw new InvalidOperationException($"input {input} has {own} values, not {length}");
    }

    /// <summary>Allocates an output. Its values are undefined.</summary>
    public Span<float> Output(int output, params scoped ReadOnlySpan<long> shape) =>
        new(OrtApi.Data(OrtApi.Output(context, output, shape)), LengthOf(shape));

    /// <summary>Allocates the first output, with two axes before the spatial ones.</summary>
    public Span<float> Images(long rows, long channels, ReadOnlySpan<long> spatial)
    {
        var shape = new Span<long>(room, MaxAxes)[..(2 + spatial.Length)];
        shape[0] = rows;
        shape[1] = channels;
        spatial.CopyTo(shape[2..]);
        return Output(0, shape);
    }

    /// <summary>The number of values in a tensor.</summary>
    public static int LengthOf(ReadOnlySpan<long> shape)
    {
        var length = 1L;
        foreach (var size in shape)
        {
            length = checked(length * size);
        }

        return checked((int)length);
    }
}
