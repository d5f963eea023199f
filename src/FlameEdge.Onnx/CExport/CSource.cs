using System.Globalization;
using System.Text;

namespace FlameEdge.Onnx.CExport;

/// <summary>Collects a header and counts its memory. In code, $ stands for the model's name, and @ for its upper case.</summary>
internal sealed class CSource
{
    private const int Columns = 120;
    private const int PointerBytes = 4;

    private readonly StringBuilder _text = new();

    /// <summary>The size of all tables and names on a 32-bit processor.</summary>
    public long TableBytes { get; private set; }

    /// <summary>An estimate of the machine code, with the functions of the math library.</summary>
    public long CodeBytes { get; private set; }

    /// <summary>An estimate of the stack that a call needs.</summary>
    public long StackBytes { get; private set; }

    /// <summary>A C constant with exactly this value.</summary>
    public static string Literal(float value) =>
        float.IsFinite(value) ? $"{WithPoint(value.ToString(CultureInfo.InvariantCulture))}f" : Literal((double)value);

    /// <inheritdoc cref="Literal(float)"/>
    public static string Literal(double value) =>
        value switch
        {
            double.NaN => "NAN",
            double.PositiveInfinity => "INFINITY",
            double.NegativeInfinity => "-INFINITY",
            _ => WithPoint(value.ToString(CultureInfo.InvariantCulture)),
        };

    /// <summary>Adds to the estimates. The figures come from <c>./test long microcontroller</c>, rounded up.</summary>
    public void Reserve(long codeBytes, long stackBytes = 0)
    {
        CodeBytes += codeBytes;
        StackBytes += stackBytes;
    }

    /// <summary>Appends code after an empty line. It must hold no text of users.</summary>
    public void Code(string code) => _text.Append('\n').Append(code.ReplaceLineEndings("\n")).Append('\n');

    /// <summary>Appends a function with one statement on each line.</summary>
    public void Function(string signature, IEnumerable<string> statements) =>
        Code($"static inline {signature}\n{{\n    {string.Join("\n    ", statements)}\n}}");

    /// <summary>Marks the next function as one for callers. Otherwise clang warns when it checks the header alone.</summary>
    public void MarkEntry() => _text.Append("\n#ifdef __GNUC__\n__attribute__((unused))\n#endif");

    public void Define(string name, int value) => _text.Append(CultureInfo.InvariantCulture, $"#define @_{name} {value}\n");

    public void Floats(string name, IEnumerable<float> values) => Table("float", sizeof(float), $"{name}[]", values.Select(Literal));

    /// <summary>Appends a table of the smallest type that holds the values.</summary>
    public void Integers(string name, IEnumerable<int> values)
    {
        int[] all = [.. values.DefaultIfEmpty()];
        var (type, bytes) = (all.Min(), all.Max()) switch
        {
            (>= 0, <= byte.MaxValue) => ("uint8_t", sizeof(byte)),
            (>= short.MinValue, <= short.MaxValue) => ("int16_t", sizeof(short)),
            _ => ("int32_t", sizeof(int)),
        };
        Table(type, bytes, $"{name}[]", all.Select(static value => value.ToString(CultureInfo.InvariantCulture)));
    }

    /// <summary>Appends a table of UTF-8 texts, and a macro <paramref name="count"/> with their number.</summary>
    public void Texts(string name, string count, IReadOnlyList<string> texts)
    {
        Define(count, texts.Count);
        Table("char *const", PointerBytes, $"{name}[@_{count}]", texts.Select(Quoted));
        TableBytes += texts.Sum(static text => Encoding.UTF8.GetByteCount(text) + 1L);
    }

    public string ToText(string name) =>
        _text
            .ToString()
            .TrimStart()
            .Replace("$", name, StringComparison.Ordinal)
            .Replace("@", name.ToUpperInvariant(), StringComparison.Ordinal);

    private static string WithPoint(string number) => number.AsSpan().ContainsAny('.', 'E') ? number : $"{number}.0";

    private static string Quoted(string text) => $"\"{string.Concat(Encoding.UTF8.GetBytes(text).Select(Escaped))}\"";

    // Question marks could form a trigraph. An octal escape ends after three digits, while a hexadecimal one takes the next letters too.
    private static string Escaped(byte code) =>
        (char)code switch
        {
            '"' or '\\' or '?' => $"\\{(char)code}",
            < ' ' or > '~' or '$' or '@' => $"\\{Convert.ToString(code, 8).PadLeft(3, '0')}",
            var plain => plain.ToString(),
        };

    private void Table(string type, int itemBytes, string declarator, IEnumerable<string> items)
    {
        _text.Append(CultureInfo.InvariantCulture, $"static const {type} $_{declarator} = {{");
        var column = Columns;

        // C has no empty arrays.
        foreach (var item in items.DefaultIfEmpty("0"))
        {
            if (column + item.Length + 2 > Columns)
            {
                _text.Append("\n   ");
                column = 3;
            }

            _text.Append(' ').Append(item).Append(',');
            column += item.Length + 2;
            TableBytes += itemBytes;
        }

        _text.Append("\n};\n");
    }
}
