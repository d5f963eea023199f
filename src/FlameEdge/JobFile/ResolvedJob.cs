using System.Text.RegularExpressions;
using FlameEdge.Topology;

namespace FlameEdge.JobFile;

/// <summary>Makes a job that was read independent of its file, so that it means the same when it is saved in another folder.</summary>
internal static partial class ResolvedJob
{
    private const string ParametersKey = "parameters";

    /// <summary>The job with full paths and without comments. Only the parameters that still decide a path remain.</summary>
    /// <param name="root">The tree of a valid job, after it was read.</param>
    /// <param name="keepsRelativePaths">True if the copy is saved in the folder of the file.</param>
    public static SpecMapping Of(SpecNode root, bool keepsRelativePaths)
    {
        List<string> paths = [];
        var job = (SpecMapping)root;
        SpecEntry[] keys = [.. Entries(job).Where(static one => one.Key.Text != ParametersKey).Select(Entry)];
        SpecEntry[] used =
        [
            .. Entries(job[ParametersKey] as SpecMapping)
                .Where(one => paths.Exists(path => path.Contains($"${{{one.Key.Text}}}", StringComparison.Ordinal))),
        ];
        SpecEntry[] parameters = used is [] ? [] : [new(new(root.Position, ParametersKey), new SpecMapping(root.Position, used))];
        return new(root.Position, [.. keys.Take(1), .. parameters, .. keys.Skip(1)]);

        SpecEntry Entry(SpecEntry entry) => entry with { Value = Node(entry.Value) };

        SpecNode Node(SpecNode node)
        {
            switch (node)
            {
                case SpecMapping mapping:
                    return new SpecMapping(node.Position, Entries(mapping).Select(Entry));
                case SpecSequence list:
                    return new SpecSequence(node.Position, [.. list.Items.Select(Node)]);
                case SpecScalar { FullPath: not null } path when keepsRelativePaths || Path.IsPathRooted(path.Text):
                    paths.Add(path.Written);
                    return new SpecScalar(node.Position, path.Written);
                case SpecScalar { IsNull: false } scalar:
                    return new SpecScalar(node.Position, SpecJson.Escaped(scalar.FullPath ?? scalar.Text)) { Json = LiteralOf(scalar) };
                default:
                    return node;
            }
        }
    }

    private static IEnumerable<SpecEntry> Entries(SpecMapping? mapping) =>
        mapping?.Entries.Where(static one => !SpecMapping.IsComment(one.Key.Text)) ?? [];

    // Quotes decide whether an own loop gets a setting as a text. A value from a command line has no line number, and no such quotes.
    private static string? LiteralOf(SpecScalar scalar) =>
        scalar.FullPath is not null || !NumberOrFlag().IsMatch(scalar.Text) ? null
        : scalar is { IsQuoted: true, Position.Line: > 0 } ? $"\"{scalar.Text}\""
        : scalar.Text;

    [GeneratedRegex(
        @"^(true|false|[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)(e[-+]?[0-9]+)?)\z",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        10_000
    )]
    private static partial Regex NumberOrFlag();
}
