using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Text;

namespace FlameEdge.Diagnostics;

/// <summary>A text about data in two forms: complete for the local log, and without data values for other machines.</summary>
/// <remarks>
/// Write it as an interpolated string. Whole numbers, such as lines and counts, appear in both forms. Other values appear only in the
/// complete form, unless their format is <c>shown</c>. Use that for names from the job or the data description. A forgotten format thus
/// hides too much, never too little. A value in quotation marks is shortened to an <see cref="Excerpt"/>.
/// </remarks>
[InterpolatedStringHandler]
internal sealed class DataText
{
    private const string Shown = "shown";
    private const string Hidden = "…";
    private readonly StringBuilder _whole = new();
    private readonly StringBuilder _forOthers = new();

    /// <summary>Called by the compiler.</summary>
    [SuppressMessage("Style", "IDE0060", Justification = "The compiler passes both.")]
    public DataText(int literalLength, int formattedCount) { }

    /// <summary>The complete text, for the local log and the local user.</summary>
    public string Whole => _whole.ToString();

    /// <summary>The text for other machines.</summary>
    public string ForOthers => _forOthers.ToString();

    /// <summary>A text that quotes nothing.</summary>
    public static DataText Of([ConstantExpected] string text) => Of(text, text);

    /// <summary>Creates a text that quotes data, with a replacement for other machines.</summary>
    public static DataText Of(string whole, [ConstantExpected] string forOthers)
    {
        var text = new DataText(0, 0);
        text.Append(whole, forOthers);
        return text;
    }

    /// <summary>Called by the compiler.</summary>
    public void AppendLiteral(string value) => Append(value, value);

    /// <summary>Called by the compiler.</summary>
    public void AppendFormatted(int value) => AppendFormatted(value, Shown);

    /// <summary>Called by the compiler.</summary>
    public void AppendFormatted(long value) => AppendFormatted(value, Shown);

    /// <summary>Called by the compiler.</summary>
    public void AppendFormatted(DataText value) => Append(value.Whole, value.ForOthers);

    /// <summary>Called by the compiler.</summary>
    public void AppendFormatted<T>(T value, string? format = null)
    {
        var text = value?.ToString();
        if (text is not null && HasOpenedQuote())
        {
            text = Excerpt.Of(text);
        }

        Append(text, format == Shown ? text : Hidden);
    }

    /// <inheritdoc/>
    public override string ToString() => Whole;

    private bool HasOpenedQuote() => _whole.Length > 0 && _whole[^1] is '\'' or '"' && (_whole.Length == 1 || _whole[^2] is ' ' or '(');

    private void Append(string? whole, string? forOthers)
    {
        _whole.Append(whole);
        _forOthers.Append(forOthers);
    }
}
