using System.Text.RegularExpressions;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>What a template of Home Assistant reads. Templates are never run; only their usual forms are recognised.</summary>
/// <param name="Path">The field; empty for the whole message.</param>
/// <param name="IsUnchanged">True if the result is the field's own value, so that units and payloads apply to the field.</param>
internal sealed partial record ValueTemplate(string Path, bool IsUnchanged)
{
    private const int Longest = 1000;

    /// <summary>For a choice between two texts: the value that is tested, and the texts if it is there and if it is not.</summary>
    public (string Tested, string Then, string Else)? Choice { get; private init; }

    /// <summary>Reads a template; null if it does not read exactly one field.</summary>
    public static ValueTemplate? Of(string? template)
    {
        if (template is null)
        {
            return new(string.Empty, IsUnchanged: true);
        }

        var uses = template.Length > Longest ? [] : Use().Matches(template).ToList();
        if (uses.Select(PathOf).Distinct(StringComparer.Ordinal).ToList() is not [var path])
        {
            return null;
        }

        var rest = Harmless().Replace(Use().Replace(template, "§"), string.Empty);
        var choice = Inline().Match(rest) is { Success: true } inline ? inline : Block().Match(rest);
        var tested = choice.Groups["tested"] is { Success: true } given ? given.Value : "true";
        return new(path, IsUnchanged: rest is "{{§}}")
        {
            Choice = choice.Success ? (tested, choice.Groups["then"].Value, choice.Groups["else"].Value) : null,
        };
    }

    private static string PathOf(Match use) => string.Join('.', use.Groups["key"].Captures.Select(static key => key.Value));

    [GeneratedRegex(
        """\bvalue(_json)?\b(\.get\(\s*['"](?<key>[^'"]+)['"][^()]*\)|\.(?<key>\w+)|\[\s*['"](?<key>[^'"]+)['"]\s*\]|\[(?<key>[0-9]+)\])*""",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Use();

    // Spaces and quotes, and the filters that keep a value's meaning.
    [GeneratedRegex(
        """\|\s*(float|int|round|default|is_defined|string|bool|lower|upper|trim)\b(\([^()]*\))?|[\s'"]""",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Harmless();

    [GeneratedRegex(@"^\{\{(?<then>\w+)if§(==(?<tested>\w+?))?else(?<else>\w+)\}\}$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Inline();

    [GeneratedRegex(@"^\{%if§(==(?<tested>\w+))?%\}(?<then>\w+)\{%else%\}(?<else>\w+)\{%endif%\}$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Block();
}
