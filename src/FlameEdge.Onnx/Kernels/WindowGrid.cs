namespace FlameEdge.Onnx.Kernels;

/// <summary>Where the windows of a convolution lie in one channel of its input, which is padded and flattened into a plane.</summary>
internal sealed class WindowGrid
{
    private const int Lists = 6;

    private readonly int[] _rows;
    private readonly int _rowLength;

    /// <param name="sizes">
    /// Groups, input channels and output channels. Then one list each, by spatial axis: input, output, kernel, strides, dilations, and
    /// the padding at the start.
    /// </param>
    public WindowGrid(long[] sizes)
    {
        Groups = (int)sizes[0];
        InputChannels = (int)sizes[1];
        OutputChannels = (int)sizes[2];
        var lists = sizes[3..].Chunk((sizes.Length - 3) / Lists).ToArray();
        (Input, Output, Kernel) = (lists[0], lists[1], lists[2]);
        var padded = PaddedSizes(lists);
        PlaneLength = KernelCall.LengthOf(padded);
        Places = Offsets(padded, Output, (axis, index) => index * lists[3][axis]);
        Taps = Offsets(padded, Kernel, (axis, index) => index * lists[4][axis]);
        _rows = Offsets(padded, [.. Input[..^1], 1], (axis, index) => index + lists[5][axis]);
        _rowLength = (int)Input[^1];
        Run = lists[3][^1] == 1 ? (int)Output[^1] : 1;
    }

    public int Groups { get; }

    public int InputChannels { get; }

    public int OutputChannels { get; }

    /// <summary>The spatial sizes of the input.</summary>
    public long[] Input { get; }

    /// <summary>The spatial sizes of the output.</summary>
    public long[] Output { get; }

    /// <summary>The spatial sizes of the weights.</summary>
    public long[] Kernel { get; }

    /// <summary>The number of values in a channel of the input.</summary>
    public int InputLength => _rows.Length * _rowLength;

    /// <summary>The number of values in a padded plane. It holds every window.</summary>
    public int PlaneLength { get; }

    /// <summary>The start of each window in the plane, ascending.</summary>
    public int[] Places { get; }

    /// <summary>The number of windows in a row whose starts are neighbours in the plane.</summary>
    public int Run { get; }

    /// <summary>The place of each value of a channel in the plane.</summary>
    public int[] Cells => field ??= [.. _rows.SelectMany(start => Enumerable.Range(start, _rowLength))];

    /// <summary>The distance of each tap from the start of its window, ascending.</summary>
    public int[] Taps { get; }

    /// <summary>The number of values in the padded planes of one group.</summary>
    public static double PaddedCount(long[] sizes) =>
        PaddedSizes([.. sizes[3..].Chunk((sizes.Length - 3) / Lists)])
            .Aggregate((double)sizes[1] / sizes[0], static (product, size) => product * size);

    /// <summary>Copies a channel of the input into a plane. The padding is not written.</summary>
    public void Pad(ReadOnlySpan<float> channel, Span<float> plane)
    {
        for (var row = 0; row < _rows.Length; row++)
        {
            channel.Slice(row * _rowLength, _rowLength).CopyTo(plane[_rows[row]..]);
        }
    }

    /// <summary>Copies a plane without its padding.</summary>
    public void Crop(ReadOnlySpan<float> plane, Span<float> channel)
    {
        for (var row = 0; row < _rows.Length; row++)
        {
            plane.Slice(_rows[row], _rowLength).CopyTo(channel[(row * _rowLength)..]);
        }
    }

    /// <summary>Copies a channel of the output to the starts of its windows. The other values of the plane are not written.</summary>
    public void Spread(ReadOnlySpan<float> channel, Span<float> plane)
    {
        for (var place = 0; place < Places.Length; place += Run)
        {
            if (Run == 1)
            {
                plane[Places[place]] = channel[place];
            }
            else
            {
                channel.Slice(place, Run).CopyTo(plane[Places[place]..]);
            }
        }
    }

    /// <summary>Copies the values at the starts of the windows.</summary>
    public void Collect(ReadOnlySpan<float> plane, Span<float> channel)
    {
        for (var place = 0; place < Places.Length; place += Run)
        {
            if (Run == 1)
            {
                channel[place] = plane[Places[place]];
            }
            else
            {
                plane.Slice(Places[place], Run).CopyTo(channel[place..]);
            }
        }
    }

    private static long[] PaddedSizes(long[][] lists) =>
        [
            .. lists[0]
                .Select(
                    (input, axis) =>
                        Math.Max(
                            lists[5][axis] + input,
                            ((lists[1][axis] - 1) * lists[3][axis]) + ((lists[2][axis] - 1) * lists[4][axis]) + 1
                        )
                ),
        ];

    // The offsets in the plane of all points of a grid, in row-major order.
    private static int[] Offsets(long[] padded, long[] counts, Func<int, int, long> coordinate)
    {
        int[] offsets = [0];
        foreach (var (axis, size) in padded.Index())
        {
            var indices = Enumerable.Range(0, (int)counts[axis]);
            offsets = [.. offsets.SelectMany(_ => indices, (start, index) => (int)((start * size) + coordinate(axis, index)))];
        }

        return offsets;
    }
}
