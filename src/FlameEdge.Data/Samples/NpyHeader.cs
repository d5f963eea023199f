using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace FlameEdge.Data.Samples;

/// <summary>The header of an array in NumPy's format. It is a Python literal, which is matched and never evaluated.</summary>
/// <param name="Kind">NumPy's letter of the type: b, u, i, f, U for text, or S for bytes.</param>
/// <param name="ItemBytes">The size of one value.</param>
/// <param name="Length">The bytes of the header.</param>
/// <seealso href="https://numpy.org/doc/stable/reference/generated/numpy.lib.format.html"/>
internal sealed partial record NpyHeader(
    char Kind,
    int ItemBytes,
    bool IsBigEndian,
    bool IsFortranOrder,
    IReadOnlyList<int> Shape,
    int Length
)
{
    /// <summary>The most axes of an array.</summary>
    public const int MaxAxes = 8;

    // NumPy itself reads no longer header.
    private const int MaxLength = 10_000;

    /// <summary>The bytes of all values. It is a double, because a header may announce any number.</summary>
    public double Bytes => Shape.Aggregate((double)ItemBytes, static (product, size) => product * size);

    /// <summary>Reads the header, and leaves the stream at the first value.</summary>
    /// <exception cref="InvalidDataException">The header is damaged, or the array is of a type that is not read.</exception>
    /// <exception cref="EndOfStreamException">The stream ends in the header.</exception>
    public static NpyHeader Read(Stream stream)
    {
        Span<byte> start = stackalloc byte[12];
        stream.ReadExactly(start[..10]);
        if (start[0] != 0x93 || !start[1..].StartsWith("NUMPY"u8) || start[6] is < 1 or > 3)
        {
            throw new InvalidDataException("it is not in NumPy's format");
        }

        var prefix = start[6] == 1 ? 10 : 12;
        stream.ReadExactly(start[10..prefix]);
        var length =
            prefix == 10 ? BinaryPrimitives.ReadUInt16LittleEndian(start[8..]) : BinaryPrimitives.ReadUInt32LittleEndian(start[8..]);
        var text = new byte[length <= MaxLength ? length : throw new InvalidDataException("its header is too long")];
        stream.ReadExactly(text);
        return Parse(Encoding.Latin1.GetString(text), prefix + text.Length);
    }

    private static NpyHeader Parse(string text, int length)
    {
        var type = TypeKey().Match(text);
        var order = OrderKey().Match(text);
        var shape = ShapeKey().Match(text);
        var kind = type.Success ? type.Groups["kind"].Value[0] : ' ';
        if (kind == 'O')
        {
            throw new InvalidDataException("it holds Python objects, which are never read; save it with a type, as by astype('float32')");
        }

        _ = int.TryParse(type.Groups["size"].ValueSpan, CultureInfo.InvariantCulture, out var size);
        if ((kind, size) is not (('b', 1) or ('u' or 'i', 1 or 2 or 4 or 8) or ('f', 2 or 4 or 8) or ('U' or 'S', >= 1)))
        {
            throw new InvalidDataException("it holds neither plain numbers nor texts; save it with a type, as by astype('float32')");
        }

        var sizes = shape.Groups["size"].Captures.Select(static size => long.Parse(size.ValueSpan, CultureInfo.InvariantCulture)).ToList();
        return order.Success && shape.Success && sizes.Count <= MaxAxes
            ? new(
                kind,
                kind == 'U' ? sizeof(int) * size : size,
                type.Groups["order"].Value == ">",
                order.Groups["value"].Value == "True",
                [.. sizes.Select(static size => (int)Math.Min(size, int.MaxValue))],
                length
            )
            : throw new InvalidDataException($"its header is damaged, or has more than {MaxAxes} axes");
    }

    [GeneratedRegex(
        """['"]descr['"] *: *['"](?<order>[<>|=]?)(?<kind>[A-Za-z])(?<size>[0-9]{0,4})['"]""",
        RegexOptions.ExplicitCapture,
        10_000
    )]
    private static partial Regex TypeKey();

    [GeneratedRegex("""['"]fortran_order['"] *: *(?<value>True|False)""", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex OrderKey();

    [GeneratedRegex("""['"]shape['"] *: *\((?> *(?<size>[0-9]{1,18})L? *(,|(?=\))))* *\)""", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex ShapeKey();
}
