namespace FlameEdge.Telemetry.Finding;

/// <summary>Sources that form one dataset.</summary>
/// <param name="sources">At least one, all of one kind.</param>
internal sealed class SourceGroup(List<SensorSource> sources)
{
    public List<SensorSource> Sources => sources;

    /// <summary>The devices of a known product form one group, because a house has more kinds than an agent has datasets.</summary>
    public static IEnumerable<SourceGroup> Of(List<SensorSource> all) =>
        all.Where(static source => source.ProductFilter is not null)
            .GroupBy(static source => (source.Kind, string.Join('/', source.ProductFilter ?? [])))
            .OrderByDescending(static known => known.Count())
            .Select(static known => new SourceGroup([.. known]))
            .Concat(ByFields(all.FindAll(static source => source.ProductFilter is null)));

    /// <summary>Groups sources that have the same fields, and whose topics have the same first level or differ only there.</summary>
    /// <remarks>The largest group comes first. A group also takes in other sources if its filter would read one of their fields.</remarks>
    private static IEnumerable<SourceGroup> ByFields(List<SensorSource> all)
    {
        var alike = all.GroupBy(static source => (source.Kind, FieldsOf(source), source.Levels[0])).ToList();
        var alone = alike
            .Where(static group => group.Count() == 1)
            .Select(static group => group.First())
            .GroupBy(static source => (source.Kind, FieldsOf(source), string.Join('/', source.Levels.Skip(1))));
        var free = all.ToHashSet();
        foreach (var found in alike.Where(static group => group.Count() > 1).Concat(alone).OrderByDescending(static group => group.Count()))
        {
            if (found.Where(free.Remove).ToList() is [_, ..] members)
            {
                var group = new SourceGroup(members);
                group.Adopt(all, free);
                yield return group;
            }
        }
    }

    /// <summary>
    /// The levels of a filter that matches all sources. It also matches further devices, unless it would then match too much.
    /// </summary>
    public string[] Pattern()
    {
        if (sources[0].ProductFilter is { } known)
        {
            return known;
        }

        string[] levels = [.. sources[0].Levels];
        var named = DeviceLevels.Of(sources);
        var further = named.Where(level =>
            (level > 0 && level == named[^1]) || (levels.Length > 1 && TopicWords.IsNumbered(levels[level]))
        );
        foreach (var level in DeviceLevels.Varying(sources).Concat(further).ToList())
        {
            levels[level] = "+";
        }

        return levels;
    }

    private static string FieldsOf(SensorSource source) =>
        string.Join('\n', source.Fields.Select(static field => field.Name).Order(StringComparer.Ordinal));

    private void Adopt(List<SensorSource> all, HashSet<SensorSource> free)
    {
        var pattern = Pattern();
        var kind = sources[0].Kind;
        var near = all.FindAll(source =>
            pattern.Zip(source.Levels).All(static level => level.First == "+" || level.First == level.Second)
            && free.Contains(source)
            && source.Kind == kind
        );
        var fields = sources[0].Fields.Select(static field => field.Name).ToHashSet(StringComparer.Ordinal);
        for (var before = 0; before < sources.Count && fields.Count <= TelemetryChecks.MaximumFields; )
        {
            before = sources.Count;
            sources.AddRange(near.Where(source => source.Fields.Exists(field => fields.Contains(field.Name)) && free.Remove(source)));
            fields.UnionWith(sources.Skip(before).SelectMany(static source => source.Fields).Select(static field => field.Name));
        }
    }
}
