using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>The encoding of a single value.</summary>
public enum ValueKind
{
    /// <summary>An unchanged float32: 4 bytes.</summary>
    Plain,

    /// <summary>IEEE binary16: 2 bytes, magnitudes up to 65 504.</summary>
    Float16,

    /// <summary>The upper half of a float32: 2 bytes, with the full range of float32.</summary>
    BFloat16,

    /// <summary>One signed byte for each value, and a scale for each block.</summary>
    Quantized,

    /// <summary>One bit for each value, and a scale for each block.</summary>
    Sign,
}

/// <summary>How models or updates are compressed on a channel.</summary>
public sealed record CodecSpec
{
    /// <summary>The codec without compression.</summary>
    public static CodecSpec Plain { get; } = new();

    /// <summary>True if the model is sent down as its difference from the previous model.</summary>
    public bool IsDelta { get; init; }

    /// <summary>The share of values that are sent, in (0, 1]; null for all. The values of largest magnitude are chosen.</summary>
    public double? TopShare { get; init; }

    /// <summary>The encoding of each value.</summary>
    public ValueKind Values { get; init; }

    /// <summary>The custom format; null for a built-in one.</summary>
    internal OwnKind? Own { get; init; }

    /// <summary>The number of values that share a scale; null for the format's default.</summary>
    public int? Block { get; init; }

    /// <summary>The name of a format in a job file.</summary>
    public static string NameOf(ValueKind values) =>
        values switch
        {
            ValueKind.Plain => "float32",
            ValueKind.Quantized => "int8",
            _ => values.ToString().ToLowerInvariant(),
        };

    /// <summary>The codec's steps, in the syntax of a job file.</summary>
    public override string ToString()
    {
        List<string> steps = [];
        if (IsDelta)
        {
            steps.Add("delta");
        }

        if (TopShare is { } share)
        {
            steps.Add(string.Create(CultureInfo.InvariantCulture, $"top-k {share * 100:0.######}%"));
        }

        // Without a format, delta and top-k leave the values as float32.
        if (Own is not null)
        {
            steps.Add(Own.Name);
        }
        else if (Values != ValueKind.Plain || steps.Count == 0)
        {
            var name = NameOf(Values);
            steps.Add(Block is { } block ? string.Create(CultureInfo.InvariantCulture, $"{name} {block}") : name);
        }

        return string.Join(" + ", steps);
    }
}
