using System.Globalization;
using System.Numerics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace FlameEdge.Data.Code;

/// <summary>What a value of a program is in a table.</summary>
internal enum CodeCellKind
{
    /// <summary>The value is not known.</summary>
    Missing,

    /// <summary>A number of the program's own, whose decimal mark is a point.</summary>
    Number,

    /// <summary>A text, which may still be read as a number, as in a file.</summary>
    Text,

    /// <summary>A list or another object, which is no single value.</summary>
    Unfit,
}

/// <summary>Writes a program's value as the cell that a file would have for it, in every culture.</summary>
internal static class CodeCell
{
    private const string TimeOfDay = "HH:mm:ss.FFFFFFF";
    private const string Time = $"yyyy-MM-dd'T'{TimeOfDay}K";

    /// <summary>Appends the value's text, without quotes.</summary>
    public static CodeCellKind Append(StringBuilder cell, object? value) =>
        value switch
        {
            null or DBNull or double.NaN or float.NaN => CodeCellKind.Missing,
            double number => Append(cell, number, CodeCellKind.Number),
            float number => Append(cell, number, CodeCellKind.Number),
            int number => Append(cell, number, CodeCellKind.Number),
            string text => Text(cell, text),
            bool isSet => Text(cell, isSet ? "true" : "false"),
            Enum or char or Guid or TimeSpan => Text(cell, value.ToString()),
            Half number => Append(cell, (object)(float)number),
            long or decimal or short or byte or sbyte or ushort or uint or ulong or Int128 or UInt128 or BigInteger => Append(
                cell,
                (ISpanFormattable)value,
                CodeCellKind.Number
            ),
            DateTime or DateTimeOffset => Append(cell, (ISpanFormattable)value, CodeCellKind.Text, Time),
            DateOnly day => Append(cell, day, CodeCellKind.Text, "yyyy-MM-dd"),
            TimeOnly time => Append(cell, time, CodeCellKind.Text, TimeOfDay),
            JsonElement json => Append(cell, json.ValueKind, json.ToString()),
            JsonValue json => Append(cell, json.GetValueKind(), json.ToString()),
            _ => CodeCellKind.Unfit,
        };

    private static CodeCellKind Append<T>(StringBuilder cell, T value, CodeCellKind kind, string? format = null)
        where T : ISpanFormattable
    {
        Span<char> text = stackalloc char[64];
        if (value.TryFormat(text, out var length, format, CultureInfo.InvariantCulture))
        {
            cell.Append(text[..length]);
        }
        else
        {
            cell.Append(value.ToString(format, CultureInfo.InvariantCulture));
        }

        return kind;
    }

    private static CodeCellKind Append(StringBuilder cell, JsonValueKind kind, string text)
    {
        if (kind == JsonValueKind.Number)
        {
            cell.Append(text);
            return CodeCellKind.Number;
        }

        return kind switch
        {
            JsonValueKind.String => Text(cell, text),
            JsonValueKind.True or JsonValueKind.False => Append(cell, kind == JsonValueKind.True),
            JsonValueKind.Null or JsonValueKind.Undefined => CodeCellKind.Missing,
            _ => CodeCellKind.Unfit,
        };
    }

    private static CodeCellKind Text(StringBuilder cell, string? text)
    {
        cell.Append(text);
        return CodeCellKind.Text;
    }
}
