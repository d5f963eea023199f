using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace FlameEdge.JobFile;

/// <summary>
/// Reads YAML into a <see cref="SpecNode"/>, event by event. Rejects anchors, aliases, tags and multiple documents, because they are
/// ambiguous or can grow without limit.
/// </summary>
internal static class YamlSpecReader
{
    /// <summary>
    /// The maximum length of a text, in characters. A job with tens of thousands of gateways fits, and parsing takes at most a second.
    /// </summary>
    public const int MaxLength = 32 << 20;

    /// <summary>Reads a whole text. Returns null if the text is rejected.</summary>
    public static SpecNode? Read(string text, string file, SpecProblems problems)
    {
        if (text.Length > MaxLength)
        {
            problems.Add(
                new SpecPosition(file),
                $"the file has {text.Length} characters, and the limit for YAML is {MaxLength}; write it as JSON"
            );
            return null;
        }

        var before = problems.Count;
        try
        {
            var root = new Walk(new Parser(new Scanner(new StringReader(text))), file, problems).Document();
            return problems.Count == before ? root : null;
        }
        catch (YamlException exception) when (LineWithOddBlank(text, exception) is var line and > 0)
        {
            problems.Add(new SpecPosition(file, line, 1), OddBlank);
        }
        catch (YamlException exception)
        {
            problems.Add(
                At(file, exception.Start),
                $"malformed YAML: {exception.Message.ReplaceLineEndings(" ").TrimEnd('.')}; correct the text here or just before"
            );
        }
        catch (Exception exception)
            when (exception
                    is ArgumentException
                        or InvalidOperationException
                        or FormatException
                        or OverflowException
                        or IndexOutOfRangeException
            )
        {
            // For a few broken texts (incomplete escapes, odd directives), the scanner throws other exceptions that have no position.
            problems.Add(
                new SpecPosition(file),
                $"malformed YAML: {exception.Message.ReplaceLineEndings(" ").TrimEnd('.')}; correct the text"
            );
        }

        return null;
    }

    /// <summary>
    /// Finds the first line, counted from 1, with a tab in its indentation or a no-break space as a separator. Returns 0 if there is none.
    /// The scanner itself reports the start of the mapping, or a later position.
    /// </summary>
    private static int LineWithOddBlank(string text, YamlException exception)
    {
        var number = 0;
        var isTab = exception.Message.Contains("tab", StringComparison.Ordinal);
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            number++;
            var content = line.TrimStart(" \t\u00a0");
            var indent = line[..^content.Length];
            if (
                content is not ([] or ['#', ..])
                && (
                    isTab
                        ? indent.Contains('\t')
                        : number <= exception.End.Line
                            && (indent.Contains('\u00a0') || content.Contains(":\u00a0", StringComparison.Ordinal))
                )
            )
            {
                return number;
            }
        }

        return 0;
    }

    private const string OddBlank =
        "this line has a tab or a no-break space (as web pages have) where YAML takes plain spaces only; write spaces in its place";

    private static SpecPosition At(string file, Mark mark) => new(file, (int)mark.Line, (int)mark.Column);

    private sealed class Walk(IParser parser, string file, SpecProblems problems)
    {
        private const string NoAnchors = "anchors and aliases (& and *) are not read; write the value out, or use parameters: and ${name}";

        public SpecNode? Document()
        {
            parser.Consume<StreamStart>();
            if (parser.TryConsume<StreamEnd>(out _))
            {
                problems.Add(new SpecPosition(file, 1, 1), "the file is empty; describe a job");
                return null;
            }

            parser.Consume<DocumentStart>();
            if (Node(0) is not { } root)
            {
                return null; // The parser stopped inside the document, which is not a second error.
            }

            parser.Consume<DocumentEnd>();
            if (!parser.Accept<StreamEnd>(out _))
            {
                problems.Add(At(file, parser.Current!.Start), "a second document begins here; a job file is one document");
            }

            return root;
        }

        /// <summary>Reads the next node. Returns null after an error that ends the parsing.</summary>
        private SpecNode? Node(int depth)
        {
            if (parser.TryConsume<AnchorAlias>(out var alias))
            {
                return Refuse(alias, NoAnchors);
            }

            var next = parser.Consume<NodeEvent>();
            if (!next.Anchor.IsEmpty)
            {
                return Refuse(next, NoAnchors);
            }

            if (!next.Tag.IsEmpty && !next.Tag.IsNonSpecific)
            {
                return Refuse(next, $"tags such as {Excerpt.Of(next.Tag.Value)} are not read; write the plain value");
            }

            if (depth == JsonSpecReader.MaxDepth)
            {
                return Refuse(next, $"this is nested deeper than {JsonSpecReader.MaxDepth} levels; use fewer levels");
            }

            return next switch
            {
                Scalar scalar => ScalarOf(scalar),
                SequenceStart => Sequence(next, depth),
                _ => Mapping(next, depth),
            };
        }

        private SpecSequence? Sequence(NodeEvent start, int depth)
        {
            var items = new List<SpecNode>();
            while (!parser.TryConsume<SequenceEnd>(out _))
            {
                if (Node(depth + 1) is not { } item)
                {
                    return null;
                }

                items.Add(item);
            }

            return new(At(file, start.Start), items);
        }

        private SpecMapping? Mapping(NodeEvent start, int depth)
        {
            var entries = new List<SpecEntry>();
            var seen = new HashSet<string>(StringComparer.Ordinal);
            while (!parser.TryConsume<MappingEnd>(out _))
            {
                if (Node(depth + 1) is not { } node)
                {
                    return null;
                }

                if (node is not SpecScalar key)
                {
                    problems.Add(node, $"a key must be a single value, but this is {node.Kind}");
                    return null;
                }

                if (key.Text.StartsWith('\u00a0'))
                {
                    problems.Add(key, OddBlank);
                    return null;
                }

                if (!seen.Add(key.Text) && !SpecMapping.IsComment(key.Text))
                {
                    problems.Add(key, $"the key '{key.Text}' occurs twice here; keep one");
                }

                if (Node(depth + 1) is not { } value)
                {
                    return null;
                }

                entries.Add(new(key, value));
            }

            return new(At(file, start.Start), entries);
        }

        private SpecScalar ScalarOf(Scalar scalar)
        {
            var isPlain = scalar.Style == ScalarStyle.Plain;
            var isNull = isPlain && scalar.Value is "" or "~" or "null" or "Null" or "NULL";
            return new(At(file, scalar.Start), isPlain && isNull ? "" : scalar.Value, !isPlain, isPlain && isNull);
        }

        private SpecNode? Refuse(ParsingEvent at, string message)
        {
            problems.Add(At(file, at.Start), message);
            return null;
        }
    }
}
