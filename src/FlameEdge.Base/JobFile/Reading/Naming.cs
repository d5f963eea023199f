using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Converts the author's names to valid topic levels, and rejects two names that would become the same.</summary>
internal sealed class Naming(SpecProblems problems)
{
    private readonly Dictionary<(string Kind, string Name), string> _originals = [];

    /// <summary>A name that must be safe as it is written.</summary>
    public LocatedName Exact(SpecScalar scalar, string kind)
    {
        if (!SafeName.IsSafe(scalar.Text))
        {
            var nearest = SafeName.From(scalar.Text) is { } safe ? $" (did you mean '{safe}'?)" : "";
            problems.Add(scalar, $"{kind} '{scalar.Text}' is not valid as a topic level; {Rule}{nearest}");
        }

        return LocatedName.Of(scalar);
    }

    /// <summary>Converts free text to a safe name, and adds a note if it changed.</summary>
    public LocatedName Free(SpecScalar scalar, string kind)
    {
        // A slash or a space only separates words. Wildcards and control characters have a special meaning at every broker.
        if (scalar.Text.AsSpan().IndexOfAnyInRange('\0', '\u001f') >= 0 || scalar.Text.AsSpan().IndexOfAny('#', '+') >= 0)
        {
            problems.Add(
                scalar,
                $"{kind} '{PlainText.Of(scalar.Text)}' is not valid as a topic level: it has a wildcard or a control character; {Rule}"
            );
            return LocatedName.Of(scalar);
        }

        return Loose(scalar, kind);
    }

    /// <summary>
    /// Like <see cref="Free"/>, but also accepts wildcards. It is for titles and devices, of which only the safe name reaches a broker.
    /// </summary>
    public LocatedName Loose(SpecScalar scalar, string kind)
    {
        var text = scalar.Text;
        if (SafeName.From(text) is not { } name)
        {
            problems.Add(scalar, $"{kind} '{PlainText.Of(text)}' is not valid as a topic level; {Rule}");
            return LocatedName.Of(scalar);
        }

        if (_originals.TryAdd((kind, name), text))
        {
            if (name != text)
            {
                problems.Note($"'{PlainText.Of(text)}' becomes '{name}' ({kind})");
            }
        }
        else if (_originals[(kind, name)] != text)
        {
            problems.Add(
                scalar,
                $"{kind} '{PlainText.Of(text)}' and '{PlainText.Of(_originals[(kind, name)])}' would both become '{name}'; rename one of them"
            );
        }

        return new(name, scalar);
    }

    /// <summary>Converts a reference to a name that was declared elsewhere as free text.</summary>
    public static LocatedName Mention(SpecScalar scalar) => new(SafeName.From(scalar.Text) ?? scalar.Text, scalar);

    private static string Rule =>
        $"use 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes, and none of {string.Join(", ", SafeName.Reserved)}";
}
