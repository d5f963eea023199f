namespace FlameEdge.Telemetry.Finding;

/// <summary>Guesses what the levels of a topic mean.</summary>
internal static class TopicWords
{
    private const int ShortestStem = 2;
    private static readonly char[] s_separators = ['-', '_', ' ', '.', ':', '/'];
    private static readonly HashSet<string> s_commands = Words.Set("set get cmd cmnd command commands rpc ncmd dcmd");

    // These words name neither a device nor a quantity.
    private static readonly HashSet<string> s_common = Words.Set(
        "data state status stat tele telemetry sensor sensors device devices dev node event events up uplink value values json "
            + "reading readings measurement measurements metrics raw out pub v eui spbv1.0 binary_sensor"
    );

    private static readonly HashSet<string> s_places = Words.Set("hall line site floor building area plant zone cell factory v");

    /// <summary>The reason why this is not a sensor's topic; null if it may be one.</summary>
    public static string? WhyNoSensor(string topic) =>
        topic.Split('/') switch
        {
            [.., "config"] or ["tasmota" or "esphome", "discovery" or "discover", ..] or ["homeassistant", "status"] => "discovery",
            [_, "bridge", ..] and [var first, ..] when first.Contains("2mqtt", StringComparison.Ordinal) => "a program's own state",
            ["spBv1.0", "STATE", ..] or ["tele", _, "STATE" or "INFO1" or "INFO2" or "INFO3"] => "a program's own state",
            var levels when Array.Exists(levels, static level => level.StartsWith('$')) => "a program's own state",
            var levels when Array.Exists(levels, s_commands.Contains) => "commands",
            ["stat", _, _] => "commands",
            _ => null,
        };

    /// <summary>True for a level that can name a device or a quantity.</summary>
    public static bool IsName(string level) => level.Any(char.IsLetter) && !s_common.Contains(level);

    /// <summary>True for a name such as <c>cnc-2</c>, but not for a place such as <c>hall-1</c> or a quantity such as <c>co2</c>.</summary>
    public static bool IsNumbered(string level) =>
        IsName(level)
        && level.Any(char.IsAsciiDigit)
        && !level.EndsWith("2mqtt", StringComparison.OrdinalIgnoreCase)
        && level != "z2m"
        && !s_places.Contains(Words.Of(level).FirstOrDefault(string.Empty))
        && !FieldKinds.IsQuantity(level);

    /// <summary>Chooses, among the given levels of a topic, the one that most likely names the device; null for none.</summary>
    public static int? DeviceLevel(string[] levels, IEnumerable<int> among) =>
        among
            .OrderBy(level => IsNumbered(levels[level]))
            .ThenBy(level => IsName(levels[level]) || IsNumberOfName(levels, level))
            .ThenBy(static level => level)
            .Select(static level => (int?)level)
            .LastOrDefault();

    /// <summary>The level that names the quantity, in the topic of a plain value.</summary>
    public static int FieldLevel(string[] levels)
    {
        var last = Array.FindLastIndex(levels, IsName);
        if (last <= 0)
        {
            return last < 0 ? levels.Length - 1 : last;
        }

        // In temperature/kitchen and in level/tank-1, the device comes last.
        var before = levels[last - 1];
        var own = levels[last];
        return FieldKinds.IsQuantity(before) && !FieldKinds.IsQuantity(own) && !before.Any(char.IsAsciiDigit) ? last - 1 : last;
    }

    /// <summary>The words with which all names begin, such as <c>cnc</c>. A single name has a stem only if it contains a number.</summary>
    public static string? StemOf(IReadOnlyList<string> devices)
    {
        var stems = devices.Select(WordsBeforeNumber).ToList();
        var common = stems[0].TakeWhile((word, at) => stems.TrueForAll(other => other.ElementAtOrDefault(at) == word));
        var stem = string.Join('-', common);
        var isCut = devices.Count > 1 || devices[0].Any(char.IsAsciiDigit);
        return isCut && stem.Length >= ShortestStem && IsName(stem) ? stem : null;
    }

    // Such as the 7 in pump/7/data.
    private static bool IsNumberOfName(string[] levels, int level) =>
        level > 0 && levels[level].Length > 0 && levels[level].All(char.IsAsciiDigit) && IsName(levels[level - 1]);

    private static List<string> WordsBeforeNumber(string device)
    {
        var words = device.ToLowerInvariant().Split(s_separators, StringSplitOptions.RemoveEmptyEntries);
        var before = words.TakeWhile(static word => !word.Any(char.IsAsciiDigit)).ToList();
        var letters = words.FirstOrDefault(string.Empty).AsSpan().TrimEnd("0123456789").ToString();
        return before.Count == 0 && letters.All(char.IsLetter) ? [letters] : before;
    }
}
