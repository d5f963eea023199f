using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Guesses what the levels of a topic mean.</summary>
internal static class TopicWords
{
    private const int ShortestStem = 2;
    private const string OwnState = "a program's own state";
    private static readonly char[] s_separators = ['-', '_', ' ', '.', ':', '/'];
    private static readonly HashSet<string> s_commands = Words.Set("set get cmd cmnd command commands rpc ncmd dcmd");
    private static readonly HashSet<string> s_internals = Words.Set("heap wifi firmware ota");

    // These words name neither a device nor a quantity.
    private static readonly HashSet<string> s_common = Words.Set(
        "data state status stat tele telemetry sensor sensors device devices dev node event events up uplink value values json "
            + "reading readings measurement measurements metrics raw out pub v eui spbv1.0 binary_sensor"
    );

    private static readonly HashSet<string> s_channels = Words.Set("ch channel phase l");
    private static readonly HashSet<string> s_places = Words.Set("hall line site floor building area plant zone cell factory v");

    /// <summary>The reason why this is not a sensor's topic; null if it may be one.</summary>
    public static string? WhyNoSensor(string topic) =>
        topic.Split('/') switch
        {
            [.., "config"] => "discovery",
            ["spBv1.0", "STATE", ..] => OwnState,
            var levels when Array.Exists(levels, static level => level is ['$', ..] and not "$state") || levels[0] == "$state" => OwnState,
            var levels and not [.., "events", "rpc"] when Array.Exists(levels, s_commands.Contains) => "commands",
            var levels when levels.Contains(FieldKinds.Settings, StringComparer.OrdinalIgnoreCase) => FieldKinds.Settings,
            var levels when levels.Skip(1).Any(s_internals.Contains) && !FieldKinds.IsQuantity(levels[^1]) => OwnState,
            var levels => ProductTopic.Of(levels, static _ => false)?.Rule.LeaveOut,
        };

    /// <summary>True for a level that can name a device or a quantity.</summary>
    public static bool IsName(string level) => level.Any(char.IsLetter) && !s_common.Contains(level);

    /// <summary>True for a name such as <c>cnc-2</c>, but not for a place such as <c>hall-1</c> or a quantity such as <c>co2</c>.</summary>
    public static bool IsNumbered(string level) =>
        IsName(level)
        && level.Any(char.IsAsciiDigit)
        && !IsPart(level)
        && !s_places.Contains(Words.Of(level).FirstOrDefault(string.Empty))
        && !FieldKinds.IsQuantity(level);

    /// <summary>True for a level such as <c>hall-2</c> or <c>Line3</c>.</summary>
    public static bool IsPlace(string level) =>
        Words.Of(level) is [var word, ..] && word.Length > 1 && word != level && s_places.Contains(word);

    /// <summary>True for a number, a component such as <c>em:0</c>, a channel or a program. None of these is a whole name.</summary>
    public static bool IsPart(string level) =>
        level.All(char.IsAsciiDigit)
        || level.EndsWith("2mqtt", StringComparison.OrdinalIgnoreCase)
        || (level.Split(':') is [_, var number] && number.All(char.IsAsciiDigit))
        || (Words.Of(level) is [var only] && s_channels.Contains(only));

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

    private static List<string> WordsBeforeNumber(string device)
    {
        var words = device.ToLowerInvariant().Split(s_separators, StringSplitOptions.RemoveEmptyEntries);
        var before = words.TakeWhile(static word => !word.Any(char.IsAsciiDigit)).ToList();
        var letters = words.FirstOrDefault(string.Empty).AsSpan().TrimEnd("0123456789").ToString();
        return before.Count == 0 && letters.All(char.IsLetter) ? [letters] : before;
    }
}
