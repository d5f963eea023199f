namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the levels of topics that name their devices.</summary>
internal static class DeviceLevels
{
    private const int MaxLevels = 4;

    // These words tell what a device reports.
    private static readonly HashSet<string> s_aspects = Words.Set("climate environment env air energy");

    /// <summary>Compares all topics of one shape, because a device may be the only one with its fields.</summary>
    public static List<SensorSource> WithShapes(List<SensorSource> all)
    {
        var shapes = all.Where(static source => source.Fields.Count + source.States.Count > 0)
            .GroupBy(static source => (source.Kind, source.Levels[0]))
            .ToDictionary(static shape => shape.Key, static shape => Varying([.. shape]));
        return all.ConvertAll(source => source with { ShapeLevels = shapes.GetValueOrDefault((source.Kind, source.Levels[0]), []) });
    }

    /// <summary>The levels in which the sources differ.</summary>
    public static List<int> Varying(List<SensorSource> sources) =>
        [.. Enumerable.Range(0, sources[0].Levels.Length).Where(level => CountAt(sources, level) > 1)];

    /// <summary>The value of <c>deviceLevel</c> for the sources of one dataset.</summary>
    public static List<int> Of(List<SensorSource> sources)
    {
        var first = sources[0];
        var varying = Varying(sources);
        if (first.ProductFilter is not null && !first.DeviceFields.Exists(DeviceKeys.IsOwnersName))
        {
            return first.Product!.DeviceLevels; // Only a product has such a filter.
        }

        if (first.DeviceFields.Count > 0)
        {
            if (first.HasNumberedDevices && varying.Count == 0)
            {
                return Best(first, first.OpenLevels);
            }

            var devices = sources.SelectMany(static source => source.Devices).ToList();
            return !first.HasNumberedDevices && devices.Distinct(StringComparer.Ordinal).Count() == devices.Count
                ? []
                : [.. varying.TakeLast(MaxLevels)];
        }

        if (first.Form == "sparkplug" && varying.Count == 0)
        {
            return [first.Levels.Length - 1];
        }

        var topics = sources.Select(static source => string.Join('/', source.Levels)).Distinct(StringComparer.Ordinal).Count();
        var enough = varying.Count == 0 ? first.OpenLevels : varying.Where(level => CountAt(sources, level) == topics);
        return [.. Whole(sources, Best(first, enough) is [_] only ? only : varying).TakeLast(MaxLevels)];
    }

    // A channel follows its device, as in meter-2/0 and pump/7.
    private static List<int> Whole(List<SensorSource> sources, List<int> levels)
    {
        var first = sources[0];
        return levels.Count > 0 && sources.TrueForAll(source => levels.TrueForAll(level => !IsDevice(source.Levels[level])))
            ? [.. Best(first, first.OpenLevels.Where(level => level < levels[0] && IsDevice(first.Levels[level]))), .. levels]
            : levels;
    }

    private static List<int> Best(SensorSource source, IEnumerable<int> among) =>
        [
            .. among
                .OrderBy(level => TopicWords.IsNumbered(source.Levels[level]))
                .ThenBy(level => IsDevice(source.Levels[level]) || IsNumberOfName(source.Levels, level))
                .ThenBy(source.ShapeLevels.Contains)
                .ThenBy(static level => level)
                .TakeLast(1),
        ];

    private static bool IsDevice(string level) =>
        TopicWords.IsName(level)
        && !TopicWords.IsPart(level)
        && !s_aspects.Contains(level)
        && !(Words.Of(level) is [var only] && only == level && FieldKinds.IsQuantity(level));

    private static bool IsNumberOfName(string[] levels, int level) =>
        level > 0 && levels[level].Length > 0 && levels[level].All(char.IsAsciiDigit) && TopicWords.IsName(levels[level - 1]);

    private static int CountAt(List<SensorSource> sources, int level) =>
        sources.Select(source => source.Levels[level]).Distinct(StringComparer.Ordinal).Count();
}
