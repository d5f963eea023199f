using System.Runtime.CompilerServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>The gradient of a convolution's weights. It reads the windows in place, so it needs no matrix of all windows.</summary>
/// <remarks>A vector holds neighbouring output channels. Each weight is therefore summed in the same order with any width of vectors.</remarks>
internal sealed unsafe class ConvWeightGradient
{
    // The gradients of this many places stay in the first cache while every weight reads them.
    private const int PlacesAtOnce = 256;

    private readonly WindowGrid _grid;
    private readonly int _inputs;
    private readonly int _outputs;
    private readonly int _width;

    // For each weight of a filter, the place of its value in the first window. Zeros fill the last block of rows.
    private readonly int[] _weights;

    private ConvWeightGradient(nint node)
    {
        _grid = new(OrtApi.Integers(node, "sizes"u8));
        _inputs = _grid.InputChannels / _grid.Groups;
        _outputs = _grid.OutputChannels / _grid.Groups;
        _width = RoundUp(_outputs, WindowProducts.Width);
        _weights = new int[RoundUp(FilterLength, WindowProducts.Rows)];
        for (var weight = 0; weight < FilterLength; weight++)
        {
            _weights[weight] = (weight / _grid.Taps.Length * _grid.PlaneLength) + _grid.Taps[weight % _grid.Taps.Length];
        }
    }

    /// <summary>Takes x and the output's gradient.</summary>
    public static OwnOperator Operator { get; } =
        new("ConvWeightGradient", Inputs: 2, Outputs: 1, static node => new ConvWeightGradient(node).Compute);

    private int FilterLength => _inputs * _grid.Taps.Length;

    private static int RoundUp(int count, int unit) => (count + unit - 1) / unit * unit;

    // target[column, row] = source[row, column]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Transpose(float* source, int sourceWidth, int rows, int columns, float* target, int targetWidth)
    {
        for (var row = 0; row < rows; row++)
        {
            var to = target + row;
            for (float* from = source + ((long)row * sourceWidth), end = from + columns; from < end; from++, to += targetWidth)
            {
                *to = *from;
            }
        }
    }

    private void Compute(KernelCall call)
    {
        var rows = (int)call.ShapeOf(0)[0];
        var places = _grid.Places.Length;
        var x = call.Input(0, (long)rows * _grid.InputChannels * _grid.InputLength);
        var dY = call.Input(1, (long)rows * _grid.OutputChannels * places);
        var dW = call.Images(_grid.OutputChannels, _inputs, _grid.Kernel);
        using var planes = new Scratch((long)_inputs * _grid.PlaneLength);
        using var gradients = new Scratch(PlacesAtOnce * WindowProducts.Width);
        using var sums = new Scratch((long)_weights.Length * _width);
        for (var group = 0; group < _grid.Groups; group++)
        {
            sums.Values.Clear();
            for (var image = group; image < rows * _grid.Groups; image += _grid.Groups)
            {
                for (var channel = 0; channel < _inputs; channel++)
                {
                    _grid.Pad(x[(((image * _inputs) + channel) * _grid.InputLength)..], planes.Values[(channel * _grid.PlaneLength)..]);
                }

                AddImage(planes.First, dY.Slice(image * _outputs * places, _outputs * places), gradients.First, sums.First);
            }

            fixed (float* filters = dW[(group * _outputs * FilterLength)..])
            {
                Transpose(sums.First, _width, FilterLength, _outputs, filters, FilterLength);
            }
        }
    }

    private void AddImage(float* planes, ReadOnlySpan<float> dY, float* gradients, float* sums)
    {
        var places = _grid.Places;
        fixed (float* channels = dY)
        {
            for (var first = 0; first < places.Length; first += PlacesAtOnce)
            {
                var some = places.AsSpan(first, Math.Min(PlacesAtOnce, places.Length - first));
                for (var channel = 0; channel < _outputs; channel += WindowProducts.Width)
                {
                    var count = Math.Min(WindowProducts.Width, _outputs - channel);
                    Transpose(
                        channels + ((long)channel * places.Length) + first,
                        places.Length,
                        count,
                        some.Length,
                        gradients,
                        WindowProducts.Width
                    );
                    for (var weight = 0; weight < _weights.Length; weight += WindowProducts.Rows)
                    {
                        WindowProducts.Add(
                            planes,
                            _weights.AsSpan(weight, WindowProducts.Rows),
                            some,
                            gradients,
                            sums + ((long)weight * _width) + channel,
                            _width
                        );
                    }
                }
            }
        }
    }
}
