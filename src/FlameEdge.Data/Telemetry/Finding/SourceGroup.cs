namespace FlameEdge.Telemetry.Finding;

/// <summary>Sources that form one dataset.</summary>
/// <param name="sources">At least one, all of one kind.</param>
internal sealed class SourceGroup(List<SensorSource> sources)
{
    private const int MaxDeviceLevels = 4;

    public List<SensorSource> Sources => sources;

    /// <summary>Groups sources that have the same fields, and whose topics have the same first level or differ only there.</summary>
    /// <remarks>The largest group comes first. A group also takes in other sources if its filter would read one of their fields.</remarks>
    public static IEnumerable<SourceGroup> Of(List<SensorSource> all)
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

    /// <summary>The levels that name the devices.</summary>
    public List<int> DeviceLevels()
    {
        var first = sources[0];
        var varying = VaryingLevels();
        if (first.DeviceFields.Count > 0)
        {
            var devices = sources.SelectMany(static source => source.Devices).ToList();
            return devices.Distinct(StringComparer.Ordinal).Count() == devices.Count ? [] : [.. varying.TakeLast(MaxDeviceLevels)];
        }

        if (first.Form == "sparkplug" && varying.Count == 0)
        {
            return [first.Levels.Length - 1];
        }

        var topics = sources.Select(static source => string.Join('/', source.Levels)).Distinct(StringComparer.Ordinal).Count();
        var enough = varying.Count == 0 ? first.OpenLevels : varying.Where(level => CountAt(level) == topics);
        return TopicWords.DeviceLevel(first.Levels, enough) is { } only ? [only] : [.. varying.TakeLast(MaxDeviceLevels)];
    }

    /// <summary>
    /// The levels of a filter that matches all sources. It also matches further devices, unless it would then match too much.
    /// </summary>
    public string[] Pattern()
    {
        string[] levels = [.. sources[0].Levels];
        var further = DeviceLevels().Where(level => level > 0 || (levels.Length > 1 && TopicWords.IsNumbered(levels[0])));
        foreach (var level in VaryingLevels().Concat(further).ToList())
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
        var near = all.FindAll(source =>
            source.Kind == sources[0].Kind
            && free.Contains(source)
            && pattern.Zip(source.Levels).All(static level => level.First == "+" || level.First == level.Second)
        );
        var fields = sources[0].Fields.Select(static field => field.Name).ToHashSet(StringComparer.Ordinal);
        for (var before = 0; before < sources.Count && fields.Count <= TelemetryChecks.MaximumFields; )
        {
            before = sources.Count;
            sources.AddRange(near.Where(source => source.Fields.Exists(field => fields.Contains(field.Name)) && free.Remove(source)));
            fields.UnionWith(sources.Skip(before).SelectMany(static source => source.Fields).Select(static field => field.Name));
        }
    }

    private List<int> VaryingLevels() => [.. Enumerable.Range(0, sources[0].Levels.Length).Where(level => CountAt(level) > 1)];

    private int CountAt(int level) => sources.Select(source => source.Levels[level]).Distinct(StringComparer.Ordinal).Count();
}
