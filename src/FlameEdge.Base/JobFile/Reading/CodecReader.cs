using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads a channel's <c>codec</c>: steps joined by +, a list of steps, or a mapping with either form for each direction.</summary>
internal sealed class CodecReader(string channel, KindCatalog kinds, SpecProblems problems)
{
    private const int SmallestBlock = 8;
    private const int LargestBlock = 65536;
    private const string Delta = "delta";
    private const string TopK = "top-k";

    private static readonly Dictionary<string, ValueKind> s_formats = Enum.GetValues<ValueKind>()
        .ToDictionary(CodecSpec.NameOf, StringComparer.Ordinal);

    /// <summary>The names of all built-in steps.</summary>
    public static readonly string[] Words = [.. s_formats.Keys, TopK, Delta];

    public (CodecSpec Up, CodecSpec Down) Read(SpecNode? node)
    {
        if (node is not SpecMapping mapping)
        {
            return (Chain(node, isUp: true), Chain(node, isUp: false));
        }

        var fields = new Fields(mapping, $"codec of {channel}", JobKeys.Codec, problems);
        return (Chain(fields["up"], isUp: true), Chain(fields["down"], isUp: false));
    }

    private CodecSpec Chain(SpecNode? node, bool isUp)
    {
        var chain = CodecSpec.Plain;
        var step = 0;
        foreach (
            var item in node is SpecSequence list ? list.Items
            : node is null ? []
            : [node]
        )
        {
            if (item is not SpecScalar { IsNull: false } scalar)
            {
                problems.Add(
                    item,
                    $"{channel}: codec is {item.Kind}, but must be steps such as top-k 1% + int8, or {{ up: ..., down: ... }}"
                );
                continue;
            }

            scalar.Text = scalar.Text.ToLowerInvariant();
            foreach (var text in scalar.Text.Split('+', StringSplitOptions.TrimEntries))
            {
                // The order is delta, then top-k, then a value format.
                var words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                var rank =
                    words is [Delta, ..] ? 1
                    : words is [TopK, ..] ? 2
                    : 3;
                if (rank <= step)
                {
                    problems.Add(
                        item,
                        $"{channel}: codec step '{text}' is not possible here; the order is delta, top-k, then one of {string.Join(", ", s_formats.Keys)}"
                    );
                    continue;
                }

                step = rank;
                chain = Step(chain, scalar, text, words, isUp);
            }
        }

        return chain;
    }

    private CodecSpec Step(CodecSpec chain, SpecScalar scalar, string text, string[] words, bool isUp)
    {
        switch (words)
        {
            case [Delta]:
                if (isUp)
                {
                    problems.Add(
                        scalar,
                        $"{channel}: codec 'delta' cannot be used for 'up', because updates are already changes; "
                            + "remove it, or write codec: { down: delta + ... }"
                    );
                }

                return chain with
                {
                    IsDelta = true,
                };
            case [TopK, var percent] when Share(percent) is { } share:
                RequireChange(chain, scalar, text, isUp);
                return chain with { TopShare = share };
            case [TopK, ..]:
                problems.Add(
                    scalar,
                    $"{channel}: codec '{text}' must give the share of values that are sent, above 0% and up to 100%, such as top-k 1%"
                );
                return chain;
            case [var name] when s_formats.TryGetValue(name, out var format):
                return WithValues(chain, scalar, text, format, null, isUp);
            case ["int8" or "sign", var length] when Block(length) is { } block:
                return WithValues(chain, scalar, text, s_formats[words[0]], block, isUp);
            case ["int8" or "sign", ..]:
                problems.Add(
                    scalar,
                    $"{channel}: codec '{text}' has an invalid block size; "
                        + $"write {words[0]}, or {words[0]} N with a multiple of {SmallestBlock} from {SmallestBlock} to {LargestBlock}"
                );
                return chain;
            case [var name] when kinds.Read(BuiltInKinds.Codec, name, new($"{channel}: codec", scalar, problems)) is { } own:
                return chain with { Own = own };
            default:
                string[] known = [.. Words, .. kinds.Names(BuiltInKinds.Codec)];
                problems.Add(
                    scalar,
                    $"{channel}: unknown codec '{text}'; use {string.Join(", ", known)}{problems.Hint(words.Length == 0 ? "" : words[0], known)}"
                );
                return chain;
        }
    }

    private CodecSpec WithValues(CodecSpec chain, SpecScalar scalar, string text, ValueKind format, int? block, bool isUp)
    {
        if (format == ValueKind.Sign)
        {
            RequireChange(chain, scalar, text, isUp);
        }

        if (format == ValueKind.Sign && chain.TopShare is not null)
        {
            problems.Add(
                scalar,
                $"{channel}: codec 'sign' after top-k would make all sent values equally large; use float32, float16, bfloat16 or int8"
            );
        }

        return chain with
        {
            Values = format,
            Block = block,
        };
    }

    // A model needs most of its values, even small ones. Only a change can be sent in part, because the rest can follow later.
    private void RequireChange(CodecSpec chain, SpecScalar scalar, string text, bool isUp)
    {
        if (!isUp && !chain.IsDelta)
        {
            problems.Add(
                scalar,
                $"{channel}: codec '{text}' sends changes, but 'down' sends the model; put delta before it, or write codec: {{ up: {text}, down: float16 }}"
            );
        }
    }

    private static int? Block(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var block)
        && block is >= SmallestBlock and <= LargestBlock
        && block % SmallestBlock == 0
            ? block
            : null;

    private static double? Share(string text) =>
        text.EndsWith('%')
        && double.TryParse(text.AsSpan(0, text.Length - 1), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
        && percent is > 0 and <= 100
            ? percent / 100
            : null;
}
