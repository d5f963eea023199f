using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>What the senders of a broker declare, by topic and field.</summary>
internal sealed class Descriptions
{
    // Each topic is compared with every filter.
    private const int MaxFilters = 1024;

    private readonly Dictionary<string, Dictionary<string, FieldDescription>> _bySubject = new(StringComparer.Ordinal);
    private readonly string[] _filters;

    public Descriptions(IEnumerable<FieldDescription> all)
    {
        foreach (var one in all)
        {
            var fields = _bySubject.GetValueOrDefault(one.Subject) ?? (_bySubject[one.Subject] = new(StringComparer.Ordinal));
            fields[one.Path] =
                !fields.TryGetValue(one.Path, out var known) ? one
                : known.Role >= one.Role ? known.Or(one)
                : one.Or(known);
        }

        _filters = [.. _bySubject.Keys.Where(static one => one[0] != '#' && one.AsSpan().ContainsAny('+', '#')).Take(MaxFilters)];
    }

    /// <summary>Those of a broker that has none.</summary>
    public static Descriptions None { get; } = new([]);

    /// <summary>The faults that senders declare in a form that cannot be read.</summary>
    public IEnumerable<FieldDescription> UnreadFaults =>
        _bySubject
            .Values.SelectMany(static fields => fields.Values)
            .Where(static one => one is { HasUnreadFault: true, Faults: not [_, ..] });

    /// <summary>The descriptions of a topic or a device, by their paths; null for none.</summary>
    public IReadOnlyDictionary<string, FieldDescription>? Of(string subject) =>
        _bySubject.GetValueOrDefault(subject)
        ?? (Array.Find(_filters, filter => TopicFilter.Matches(filter, subject)) is { } wide ? _bySubject[wide] : null);

    /// <summary>The description of a field; null for none.</summary>
    /// <param name="fields">The result of <see cref="Of(string)"/>.</param>
    public static FieldDescription? Find(IReadOnlyDictionary<string, FieldDescription>? fields, string name) =>
        fields?.GetValueOrDefault(DescriptionReader.ShortPath(name)) ?? fields?.GetValueOrDefault($"{name}.0");
}
