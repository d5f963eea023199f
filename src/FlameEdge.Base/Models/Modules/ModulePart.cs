using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Models.Modules;

/// <summary>One run of a module in the file of a Canoe site. A graph in the same file turns the results of all runs into logits.</summary>
/// <param name="Index">0 for the file's plain tensors. Any other part replaces some of them by its own.</param>
/// <param name="Tap">The tap point whose values are the result; empty for the logits.</param>
/// <param name="Width">The number of those values for one sample.</param>
internal sealed record ModulePart(int Index, string Tap, int Width)
{
    /// <summary>The main network, its twin, and two patches with room to spare.</summary>
    public const int MaxCount = 8;

    /// <summary>The tensor whose bytes are the ONNX graph. Its inputs are the samples, and then the result of each part.</summary>
    public const string GraphTensor = Prefix + "graph";

    private const string Prefix = "flameedge.site.";

    /// <summary>The metadata's key for the tap of a part. Its value is the width, a space and the tap.</summary>
    public static string KeyOf(int index) => FormattableString.Invariant($"{Prefix}{index}");

    /// <summary>True for a tensor of a site's file that is not among the module's plain tensors.</summary>
    public static bool IsOfSite(TensorEntry tensor) => tensor.Name.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The parts that a file's metadata name; none for the file of a federated job.</summary>
    /// <exception cref="FormatException">A value is not as <see cref="ToMetadata"/> writes it.</exception>
    public static ModulePart[] AllOf(IReadOnlyDictionary<string, string> metadata) =>
        [
            .. Enumerable
                .Range(0, MaxCount)
                .TakeWhile(index => metadata.ContainsKey(KeyOf(index)))
                .Select(index =>
                    metadata[KeyOf(index)].Split(' ', 2) is [var width, var tap]
                    && int.TryParse(width, System.Globalization.CultureInfo.InvariantCulture, out var count)
                    && count is > 0 and <= HeaderReader.MaxValues
                        ? new ModulePart(index, tap, count)
                        : throw new FormatException($"{KeyOf(index)} has no width and tap")
                ),
        ];

    /// <summary>The start of the names of this part's own tensors.</summary>
    public string TensorPrefix => $"{KeyOf(Index)}.";

    /// <summary>The part as an entry of the metadata.</summary>
    public KeyValuePair<string, string> ToMetadata() => new(KeyOf(Index), FormattableString.Invariant($"{Width} {Tap}"));
}
