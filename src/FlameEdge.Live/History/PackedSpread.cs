using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>The least, the mean and the greatest of one value in 24 bits.</summary>
/// <remarks>
/// The ends are whole steps away from the window, rounded outwards. Steps are powers of two, so that rewriting a part adds no error.
/// A wide spread uses the step of its part: 8 bits for each end, and 7 for the mean's place between them. A narrow one has 5 bits for
/// each of the three, and 8 for a finer step of its own. So an end errs by less than 0.8 % of the part's range, and 7 % of its own.
/// </remarks>
internal readonly record struct PackedSpread(int Bits)
{
    public const int Bytes = 3;

    private const int Narrow = 1 << 23;
    private const int NarrowWidth = 5;
    private const int WideWidth = 8;

    /// <summary>False if the window lacks this value. Its float is then the least, and all bits of the steps down are set.</summary>
    public bool IsInWindow => (Bits & Mask) != Mask;

    private bool IsNarrow => (Bits & Narrow) != 0;

    private int Width => IsNarrow ? NarrowWidth : WideWidth;

    private int Mask => (1 << Width) - 1;

    private int MeanMask => IsNarrow ? Mask : Mask >> 1;

    /// <summary>The distance from the window to the further end.</summary>
    public static double ReachOf(RowSpread spread, int value, float window)
    {
        double middle = float.IsFinite(window) ? window : spread.Lows[value];
        return Math.Max(middle - spread.Lows[value], spread.Highs[value] - middle);
    }

    /// <summary>The power of two that is the step of a part with this greatest reach.</summary>
    public static sbyte PowerOfPart(double reach) => PowerOf(reach, WideWidth);

    /// <param name="middle">The window's value. It becomes the least if it is missing.</param>
    public static PackedSpread Of(RowSpread spread, int value, sbyte powerOfPart, ref float middle)
    {
        var own = PowerOf(ReachOf(spread, value, middle), NarrowWidth);
        var form = new PackedSpread(own < powerOfPart ? Narrow | ((byte)own << (3 * NarrowWidth)) : 0);
        var step = form.StepOf(powerOfPart);
        var isInWindow = float.IsFinite(middle) || float.IsNaN(spread.Lows[value]);
        middle = isInWindow ? middle : spread.Lows[value];
        var down = isInWindow ? Below(Math.Ceiling(((double)middle - spread.Lows[value]) / step), form.Mask) : form.Mask;
        var up = Below(Math.Ceiling(((double)spread.Highs[value] - middle) / step), form.Mask);
        var ends = new PackedSpread(form.Bits | down | (up << form.Width));
        var (low, _, high) = ends.Around(middle, powerOfPart);
        var mean = Below(Math.Round(((double)spread.Means[value] - low) / ((double)high - low) * (form.MeanMask - 1)), form.MeanMask);
        return new(ends.Bits | (mean << (2 * form.Width)));
    }

    public static PackedSpread Read(ReadOnlySpan<byte> bytes) => new(bytes[0] | (bytes[1] << 8) | (bytes[2] << 16));

    public void Write(Span<byte> bytes) => (bytes[0], bytes[1], bytes[2]) = ((byte)Bits, (byte)(Bits >> 8), (byte)(Bits >> 16));

    public (float Low, float Mean, float High) Around(float middle, sbyte powerOfPart)
    {
        var step = StepOf(powerOfPart);
        var down = middle - (IsInWindow ? (Bits & Mask) * step : 0);
        var up = middle + (((Bits >> Width) & Mask) * step);

        // The true ends are floats, so the floats just inside the exact steps enclose them too.
        var low = (float)down < down ? MathF.BitIncrement((float)down) : (float)down;
        var high = (float)up > up ? MathF.BitDecrement((float)up) : (float)up;
        return (low, (float)(low + (((double)high - low) * ((Bits >> (2 * Width)) & MeanMask) / (MeanMask - 1))), high);
    }

    private double StepOf(sbyte powerOfPart) => Math.ScaleB(1, IsNarrow ? (sbyte)(Bits >> (3 * NarrowWidth)) : powerOfPart);

    private static sbyte PowerOf(double reach, int width) =>
        reach > 0 ? (sbyte)Math.Clamp(Math.Ceiling(Math.Log2(reach / ((1 << width) - 2))), sbyte.MinValue, sbyte.MaxValue) : sbyte.MinValue;

    private static int Below(double steps, int limit) => steps > 0 ? (int)Math.Min(steps, limit - 1) : 0;
}
