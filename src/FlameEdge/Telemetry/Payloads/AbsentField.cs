using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Explains that a message lacks a field, with the names that it has.</summary>
internal static class AbsentField
{
    /// <summary>Names of a message that are looked at.</summary>
    public const int MostNames = 64;

    private const int MostShown = 12;
    private const int LongestList = 200;

    /// <summary>What is wrong and what to do.</summary>
    /// <param name="name">The field.</param>
    /// <param name="names">What the message has. Each is shown whole or not at all, so that people can copy it.</param>
    /// <param name="taken">Names that are fields already, and no suggestion.</param>
    public static string Explain(string name, IEnumerable<string> names, IEnumerable<string>? taken = null)
    {
        var usable = Usable(names).ToList();
        var hint = Hint(NearestTo(name, usable.Except(taken ?? [])));
        return $"a message has no field '{name}'{hint}; it has {List(name, usable)}. Correct the name in the settings";
    }

    /// <summary>The same for a field that earlier messages had, so that its name is right.</summary>
    public static string ExplainKnown(string name, IEnumerable<string> names)
    {
        var usable = Usable(names).ToList();
        var near = usable.Find(other => other.Equals(name, StringComparison.OrdinalIgnoreCase));
        return $"a message has no field '{name}'{Hint(near)}; it has {List(name, usable)}. "
            + "Earlier messages had the field, so this is no mistake if the sensor sends only changes";
    }

    /// <summary>The name that was most likely meant: one with a few other letters, or the same at another depth. Null for none.</summary>
    public static string? NearestTo(string name, IEnumerable<string> names)
    {
        var others = Usable(names).Where(other => other != name).ToList();
        var parent = name[..(name.LastIndexOf('.') + 1)];

        // A long common path would make any two fields of one object look alike.
        var siblings = others.Where(other => other.StartsWith(parent, StringComparison.Ordinal)).ToList();
        return NearestName.Of(name[parent.Length..], siblings.Select(other => other[parent.Length..])) is { } sibling
            ? parent + sibling
            : NearestName.Of(name, others.Except(siblings)) ?? others.Find(other => EndsWith(other, name) || EndsWith(name, other));
    }

    private static string Hint(string? near) => near is null ? string.Empty : $" (did you mean '{near}'?)";

    // The field's neighbours come first.
    private static string List(string name, List<string> names)
    {
        var length = 0;
        var shown = names
            .OrderByDescending(other => other.AsSpan().CommonPrefixLength(name.AsSpan(0, name.LastIndexOf('.') + 1)))
            .Take(MostShown)
            .TakeWhile(other => (length += other.Length) <= LongestList)
            .ToList();
        return shown.Count == 0 ? "nothing that could be one" : string.Join(", ", shown);
    }

    private static bool EndsWith(string path, string end) =>
        path.Length > end.Length && path[^(end.Length + 1)] is '.' or '/' && path.EndsWith(end, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<string> Usable(IEnumerable<string> names) => names.Take(MostNames).Where(TelemetryChecks.IsName).Distinct();
}
