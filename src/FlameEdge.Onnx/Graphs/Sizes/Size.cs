namespace FlameEdge.Onnx.Graphs.Sizes;

/// <summary>A whole number in a model's arithmetic on sizes. The default value is a number that is unknown.</summary>
/// <param name="Number">Its value; null if it is only known when the model runs.</param>
/// <param name="Symbol">Not null for an open size, which is never negative. Equal names mean equal sizes; empty for no name.</param>
internal readonly record struct Size(long? Number, string? Symbol = null)
{
    /// <summary>True for an open size with a name, such as the batch.</summary>
    public bool IsNamed => Symbol is { Length: > 0 };

    /// <summary>The sizes of a value's axes.</summary>
    public static Size[] Of(TensorInfo type) =>
        [.. type.Dimensions.Zip(type.Symbols, static (size, symbol) => size >= 0 ? new Size(size) : new Size(null, symbol))];

    /// <summary>Applies an arithmetic or comparing operator. A truth value is 0 or 1.</summary>
    public static Size Combine(string operation, Size left, Size right) =>
        (operation, left, right) switch
        {
            (_, { Number: > int.MinValue and < int.MaxValue and { } a }, { Number: > int.MinValue and < int.MaxValue and { } b }) => new(
                Combine(operation, a, b)
            ),
            ("Add" or "Sub", _, { Number: 0 }) or ("Mul" or "Div", _, { Number: 1 }) => left,
            ("Mul", { Number: 1 }, _) => right,
            ("Mul", { Symbol: not null }, { Number: > 0 }) or ("Mul", { Number: > 0 }, { Symbol: not null }) => new(null, ""),
            ("Equal", { Symbol: not null }, { Number: < 0 }) or ("Equal", { Number: < 0 }, { Symbol: not null }) => new(0),
            _ => default,
        };

    private static long? Combine(string operation, long a, long b) =>
        operation switch
        {
            "Add" => a + b,
            "Sub" => a - b,
            "Mul" => a * b,
            "Div" when b != 0 => a / b,
            "Mod" when a >= 0 && b > 0 => a % b,
            "Min" => Math.Min(a, b),
            "Max" => Math.Max(a, b),
            "Equal" => a == b ? 1 : 0,
            "Less" => a < b ? 1 : 0,
            "Greater" => a > b ? 1 : 0,
            _ => null,
        };
}
