using System.Text.RegularExpressions;
using FlameEdge.Topology;

namespace FlameEdge.JobFile;

/// <summary>Writes a job's tree as YAML that people can edit, and that reads as the same tree.</summary>
internal static partial class SpecYaml
{
    private const string Indent = "  ";
    private const int Width = 80;

    // A mapping with more keys is easier to edit with a line for each.
    private const int MaxKeysInLine = 3;

    /// <summary>The text; each line ends with a line feed.</summary>
    public static string Of(SpecMapping root) => string.Concat(Block(root).Select(line => $"{line}\n"));

    private static IEnumerable<string> Block(SpecNode node) =>
        node switch
        {
            SpecMapping mapping => mapping.Entries.SelectMany(Entry),
            SpecSequence { Items: var items } when items.All(item => item is SpecScalar) => Wrapped([.. items.Select(InLine)]),
            SpecSequence { Items: var items } => items.SelectMany(Item),
            _ => [InLine(node)],
        };

    private static IEnumerable<string> Entry(SpecEntry entry) =>
        Fits(entry.Value)
            ? [$"{InLine(entry.Key)}: {InLine(entry.Value)}"]
            : [$"{InLine(entry.Key)}:", .. Block(entry.Value).Select(line => Indent + line)];

    private static IEnumerable<string> Item(SpecNode item) =>
        Fits(item) ? [$"- {InLine(item)}"] : Block(item).Select((line, at) => (at == 0 ? "- " : Indent) + line);

    private static IEnumerable<string> Wrapped(string[] items)
    {
        var line = $"[{items[0]}";
        foreach (var item in items.Skip(1))
        {
            if (line.Length + item.Length > Width)
            {
                yield return $"{line},";
                line = $" {item}";
            }
            else
            {
                line += $", {item}";
            }
        }

        yield return $"{line}]";
    }

    private static bool Fits(SpecNode node) =>
        node switch
        {
            SpecMapping { Entries.Count: > MaxKeysInLine } => false,
            SpecSequence { Items: var items } when items.Any(item => item is not SpecScalar) => false,
            _ => node is SpecScalar || InLine(node).Length <= Width,
        };

    private static string InLine(SpecNode node) =>
        node switch
        {
            SpecMapping mapping => $"{{ {string.Join(", ", mapping.Entries.Select(one => $"{InLine(one.Key)}: {InLine(one.Value)}"))} }}",
            SpecSequence sequence => $"[{string.Join(", ", sequence.Items.Select(InLine))}]",
            SpecScalar { Json: { } literal } => literal,
            SpecScalar { IsNull: false, Text: var text } => Plain().IsMatch(text) ? text : $"\"{string.Concat(text.Select(Escaped))}\"",
            _ => "null",
        };

    private static string Escaped(char letter) =>
        letter switch
        {
            '"' or '\\' => $"\\{letter}",
            _ when char.IsControl(letter) || letter is '\u00A0' or '\u2028' or '\u2029' or '\uFEFF' or >= '\uFFFD' =>
                $"\\u{(int)letter:X4}",
            _ => letter.ToString(),
        };

    // Matches words, paths and numbers, which need no quotes.
    [GeneratedRegex(
        @"^(?!(null|Null|NULL)\z)([\p{L}/][\p{L}\p{M}\p{N}_ ./-]*(?<! )|-?(0|[1-9][0-9]*)(\.[0-9]+)?(%|[a-z]+)?)\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Plain();
}
