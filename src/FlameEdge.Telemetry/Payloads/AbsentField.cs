using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Builds the error text for a message that lacks a field. The text lists the fields that the message has.</summary>
internal static class AbsentField
{
    /// <summary>The maximum number of a message's field names that are examined.</summary>
    public const int MaxNames = 64;

    private const int MaxShown = 12;
    private const int LongestList = 200;

    /// <summary>Describes the missing field and the remedy.</summary>
    /// <param name="name">The missing field.</param>
    /// <param name="names">The fields of the message. Names are never truncated, so that users can copy them.</param>
    /// <param name="taken">Names that are already fields of the dataset. They are not suggested.</param>
    public static string Explain(string name, IEnumerable<string> names, IEnumerable<string>? taken = null)
    {
        var usable = Usable(names).ToList();
        var hint = Hint(NearestTo(name, usable.Except(taken ?? [])));
        return $"a message has no field '{name}'{hint}; it has {List(name, usable)}. Correct the name in the settings";
    }

    /// <summary>Describes a missing field that earlier messages had, so its name is known to be correct.</summary>
    public static string ExplainKnown(string name, IEnumerable<string> names)
    {
        var usable = Usable(names).ToList();
        var near = usable.Find(other => other.Equals(name, StringComparison.OrdinalIgnoreCase));
        return $"a message has no field '{name}'{Hint(near)}; it has {List(name, usable)}. "
            + "Earlier messages had the field, so this is not a mistake if the sensor sends only changes";
    }

    /// <summary>The name that was most likely meant: a similar spelling, or the same name at another depth. Null for none.</summary>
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

    // Fields of the same parent object come first.
    private static string List(string name, List<string> names)
    {
        var length = 0;
        var shown = names
            .OrderByDescending(other => other.AsSpan().CommonPrefixLength(name.AsSpan(0, name.LastIndexOf('.') + 1)))
            .Take(MaxShown)
            .TakeWhile(other => (length += other.Length) <= LongestList)
            .ToList();
        return shown.Count == 0 ? "no usable field" : string.Join(", ", shown);
    }

    private static bool EndsWith(string path, string end) =>
        path.Length > end.Length && path[^(end.Length + 1)] is '.' or '/' && path.EndsWith(end, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<string> Usable(IEnumerable<string> names) => names.Take(MaxNames).Where(TelemetryChecks.IsName).Distinct();
}
