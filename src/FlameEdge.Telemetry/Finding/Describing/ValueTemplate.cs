using System.Text.RegularExpressions;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>What a template of Home Assistant reads. Templates are never run; only their usual forms are recognised.</summary>
internal sealed partial class ValueTemplate
{
    private const int Longest = 1000;
    private const string BoolOrFalse = "bool(false)";

    // The first match also compiles a long method, which can take over a second on a busy gateway.
    private const int MatchMilliseconds = 10_000;

    // In the forms, this sign stands for the field.
    private const string Field = "§";
    private const string Literal = """('[^'\\§]*'|"[^"\\§]*"|-?[0-9]+(\.[0-9]+)?|[Tt]rue|[Ff]alse)""";
    private const string Condition =
        $@"(?<not>not\s+)?§(\s*\|\s*(?<filter>\w+\b(\([^()§]*\))?))*(\s*(==|(?<unless>!=))\s*(?<value>{Literal})"
        + $@"|\s+(?<unless>not\s+)?in\s*\[\s*(?<value>{Literal})(\s*,\s*(?<value>{Literal}))*\s*\])?";
    private const string Test = $@"\s*(\(\s*{Condition}\s*\)|{Condition})\s*";
    private const string Inline = @"\{\{-?(" + Test + $@"|\s*(?<then>{Literal})\s*if{Test}else\s*(?<else>{Literal})\s*" + @")-?\}\}";
    private const string Block = @"\{%-?\s*if" + Test + @"-?%\}(?<then>[^{}'§]*)\{%-?\s*else\s*-?%\}(?<else>[^{}'§]*)\{%-?\s*endif\s*-?%\}";

    private const string OneDefined = @"value_json(\.\w+|\[[^\[\]]*\])*\s+is\s+(defined|not\s+none)";
    private const string Defined = $@"{OneDefined}(\s+and\s+{OneDefined})*";

    private static readonly string[] s_falseValues = ["0", string.Empty, "null"];

    private readonly Match _form;
    private readonly bool _isJson;

    // Without those that only supply a missing value.
    private readonly string[] _filters;

    private ValueTemplate(string path, bool isJson, string form)
    {
        Path = path;
        HasThreshold = form.AsSpan().ContainsAny('<', '>');
        _isJson = isJson;
        _form = Form().Match(form);
        _filters = [.. Texts("filter").Select(NameOf).Where(static name => name is not ("default" or "is_defined"))];
    }

    /// <summary>The field; empty for the whole message.</summary>
    public string Path { get; }

    /// <summary>True if it compares the field's size, so that the field is probably a measurement.</summary>
    public bool HasThreshold { get; }

    /// <summary>True if the result is the field's own value, so that a unit applies to the field.</summary>
    public bool IsUnchanged =>
        _form.Success && !IsTest && Array.TrueForAll(_filters, static name => name is "float" or "int" or "round" or "string" or "trim");

    private bool IsTest => Has("then") || Has("not") || Has("value") || _filters.Contains("bool") || _filters.Contains(BoolOrFalse);

    /// <summary>Reads a template; null if it does not read exactly one field.</summary>
    public static ValueTemplate? Of(string? template)
    {
        template = template is { Length: <= Longest } ? Guard().Replace(template, "${kept}") : template ?? "{{ value }}";
        var uses = template.Length > Longest || template.Contains(Field, StringComparison.Ordinal) ? [] : Use().Matches(template).ToList();
        return uses.Select(PathOf).Distinct(StringComparer.Ordinal).ToList() is [var path]
            ? new(path, uses.TrueForAll(static use => use.Groups["json"].Success), Use().Replace(template, Field))
            : null;
    }

    /// <summary>The values of the field for which the result is this payload; null if that is not understood.</summary>
    public ValueSet? ValuesFor(string payload)
    {
        if (!_form.Success || !IsTest)
        {
            return _form.Success ? EqualTo([payload]) : null;
        }

        var passing = Has("value") ? EqualTo([.. Texts("value")]) : TrueValues();
        passing = Has("not") == Has("unless") ? passing : passing?.Not();
        var isThen = StateText.AreSame(Texts("then").FirstOrDefault("true").Trim(), payload);
        var isElse = StateText.AreSame(Texts("else").FirstOrDefault("false").Trim(), payload);
        var found =
            isThen == isElse ? null
            : isThen ? passing
            : passing?.Not();

        // A value of bad quality is empty too, and is no fault.
        return found is { IsInverted: false } && !Has("value")
            ? new([.. found.Listed.Where(static one => !StateText.IsMissing(one))])
            : found;
    }

    private static string PathOf(Match use) => string.Join('.', use.Groups["key"].Captures.Select(static key => key.Value));

    // One argument is the default or the number of digits. A further one changes what a filter does, as in int(0, 16).
    private static string NameOf(string filter) =>
        filter.Split('(', ')') switch
        {
            ["bool", { Length: > 0 } fallback, ..] when !fallback.Trim().Equals("false", StringComparison.OrdinalIgnoreCase) => filter,
            ["bool", { Length: > 0 }, ..] => BoolOrFalse,
            ["round", ..] => "round",
            [_, var given, ..] when given.Replace("default=", null, StringComparison.Ordinal).AsSpan().ContainsAny(',', '=') => filter,
            var parts => parts[0],
        };

    [GeneratedRegex(
        """\bvalue((?<json>_json)\b(\.get\(\s*['"](?<key>[^'"]+)['"][^()]*\)|\.(?<key>\w+)\b(?!\()"""
            + """|\[\s*['"](?<key>[^'"]+)['"]\s*\]|\[(?<key>[0-9]+)\])*|\b)""",
        RegexOptions.ExplicitCapture,
        MatchMilliseconds
    )]
    private static partial Regex Use();

    [GeneratedRegex($@"^\s*({Inline}|{Block})\s*$", RegexOptions.ExplicitCapture, MatchMilliseconds)]
    private static partial Regex Form();

    // A test that the field is defined changes nothing for messages that have the field.
    [GeneratedRegex(
        $@"\s+if\s+{Defined}(\s+else\s+({Literal}|[Nn]one))?(?<kept>\s*-?\}}\}})"
            + $@"|^\s*\{{%-?\s*if\s+{Defined}\s*-?%\}}(?<kept>\s*\{{\{{[^{{}}]*\}}\}}\s*)\{{%-?\s*endif\s*-?%\}}\s*$",
        RegexOptions.ExplicitCapture,
        MatchMilliseconds
    )]
    private static partial Regex Guard();

    private bool Has(string group) => _form.Groups[group].Success;

    private IEnumerable<string> Texts(string group) =>
        _form.Groups[group].Captures.Select(static one => one.Value is ['\'' or '"', .. var inner, '\'' or '"'] ? inner : one.Value);

    // A rule compares without letter case, so a filter for the case changes nothing, unless no value can pass it.
    private ValueSet? EqualTo(string[] values)
    {
        var isKept = Array.TrueForAll(_filters, name => name switch
            {
                "lower" => !values.Any(static value => value.Any(char.IsUpper)),
                "upper" => !values.Any(static value => value.Any(char.IsLower)),
                _ => name is "float" or "int" or "string" or "trim",
            });
        return isKept && values.Length <= ValueSet.MaxListed ? new(Array.ConvertAll(values, StateText.Of)) : null;
    }

    // In Jinja every text but the empty one is true, also "0" and "false". The filter bool takes words, and numbers that are no texts.
    private ValueSet? TrueValues() =>
        _filters switch
        {
            [] when _isJson => new(s_falseValues, IsInverted: true),
            ["int" or "float"] or ["int" or "float", "bool"] => new(["0"], IsInverted: true),
            ["bool"] when _isJson => new(["0", "disable"], IsInverted: true),
            ["bool" or BoolOrFalse] when !_isJson => new(["true", "enable"]),
            _ => null,
        };
}
