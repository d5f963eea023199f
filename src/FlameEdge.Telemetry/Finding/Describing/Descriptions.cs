using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>What the senders of a broker declare, by topic and field.</summary>
internal sealed class Descriptions
{
    // Each topic is compared with every filter.
    private const int MaxFilters = 1024;

    private readonly Dictionary<string, Dictionary<string, FieldDescription>> _bySubject = new(StringComparer.Ordinal);
    private readonly List<FieldDescription> _unreadFaults = [];
    private readonly string[] _filters;
    private readonly int _filterCount;

    public Descriptions(IEnumerable<FieldDescription> all)
    {
        foreach (var one in WithDevices([.. all]))
        {
            var fields = _bySubject.GetValueOrDefault(one.Subject) ?? (_bySubject[one.Subject] = new(StringComparer.Ordinal));
            fields[one.Path] = fields.TryGetValue(one.Path, out var known) ? Join(known, one) : one;
            _unreadFaults.AddRange(one.HasUnreadFault ? [one] : []);
        }

        var filters = _bySubject.Keys.Where(static one => one[0] != '#' && one.AsSpan().ContainsAny('+', '#')).ToList();
        (_filters, _filterCount) = ([.. filters.Take(MaxFilters)], filters.Count);
    }

    /// <summary>Those of a broker that has none.</summary>
    public static Descriptions None { get; } = new([]);

    /// <summary>The states that have declared faults.</summary>
    public IEnumerable<FieldDescription> Faults =>
        _bySubject.Values.SelectMany(static fields => fields.Values).Where(static one => one is { Role: FieldRole.State, Faults: [_, ..] });

    /// <summary>Sentences about declared faults that get no rule, and about descriptions that are not used.</summary>
    public IEnumerable<string> Doubts =>
        _unreadFaults
            .Select(static fault =>
                $"{fault.Name ?? "A value"} on {fault.Subject} is declared as a fault, but "
                + (
                    fault.HasUnreadFault
                        ? "its template is not understood, so only its name can give it a rule. "
                        : "gets no rule, because another description contradicts it. "
                )
                + "Give it a rule in 'alarm.when', or a limit."
            )
            .Concat(
                _filterCount > MaxFilters
                    ? [$"Descriptions name {_filterCount} topics with wildcards. Only {MaxFilters} are used; the others are guessed."]
                    : []
            );

    /// <summary>The descriptions of a topic or a device, by their paths; null for none.</summary>
    public IReadOnlyDictionary<string, FieldDescription>? Of(string subject) =>
        _bySubject.GetValueOrDefault(subject)
        ?? (Array.Find(_filters, filter => TopicFilter.Matches(filter, subject)) is { } wide ? _bySubject[wide] : null);

    /// <summary>The description of a field; null for none.</summary>
    /// <param name="fields">The result of <see cref="Of(string)"/>.</param>
    public static FieldDescription? Find(IReadOnlyDictionary<string, FieldDescription>? fields, string name) =>
        fields?.GetValueOrDefault(DescriptionReader.ShortPath(name)) ?? fields?.GetValueOrDefault($"{name}.0");

    // Of the entities of one device, only one needs to have its name and place.
    private static IEnumerable<FieldDescription> WithDevices(List<FieldDescription> all)
    {
        var devices = all.Where(static one => one.DeviceId is not null)
            .AggregateBy(
                static one => one.DeviceId ?? string.Empty,
                default((string? Name, string? Place)),
                static (known, one) => (known.Name ?? one.Device, known.Place ?? one.Place)
            )
            .ToDictionary(StringComparer.Ordinal);
        return all.Select(one =>
            one.DeviceId is { } id ? one with { Device = one.Device ?? devices[id].Name, Place = one.Place ?? devices[id].Place } : one
        );
    }

    // Several sensors may test one field, each for another fault.
    private FieldDescription Join(FieldDescription known, FieldDescription one)
    {
        var both = known.Role >= one.Role ? known.Or(one) : one.Or(known);
        if (known.Rule is not { Listed: [_, ..] } first || one.Rule is not { Listed: [_, ..] } second)
        {
            return both;
        }

        var union = first.Union(second);
        _unreadFaults.AddRange(union is null ? [one] : []);
        return both with { Rule = union ?? first };
    }
}
