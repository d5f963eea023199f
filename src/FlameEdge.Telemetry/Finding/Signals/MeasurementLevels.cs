namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>Finds the topic levels that hold a measurement's id or a part's number, and so name no device. Not thread-safe.</summary>
/// <remarks>A slow device with a long id is heard only once too. So an id needs a telling word before it, or an even pace.</remarks>
internal sealed class MeasurementLevels
{
    /// <summary>Stands for such a level in the name of a surveyed topic. No real topic contains it.</summary>
    public const string Any = "+";

    // So many ids have three pauses between them.
    private const int LeastIds = 4;
    private const double Spread = 1.5;
    private const double LeastPauseSeconds = 0.5;

    private static readonly HashSet<string> s_bursts = Words.Set("burst bursts capture captures acquisition");
    private static readonly HashSet<string> s_measurements = Words.Set("measure measurement measurements recording recordings waveform");
    private static readonly HashSet<string> s_chunks = Words.Set("chunk chunks fragment");
    private static readonly HashSet<string> s_parts = Words.Set("part parts segment packet");
    private static readonly HashSet<string> s_devices = Words.Set("device devices dev sensor sensors node nodes thing things asset");
    private static readonly HashSet<string> s_gateways = Words.Set("gw gateway hub edge bridge plc application app tenant");

    // The first ids below each device; null once they have shown that they name devices.
    private readonly Dictionary<string, List<(string Id, double Seconds)>?> _first = new(StringComparer.Ordinal);
    private readonly HashSet<(string First, int Count, int Level)> _learned = [];

    /// <summary>The level with the number of a part, in a name from <see cref="NameOf"/>; null for none.</summary>
    public static int? PartLevel(string[] levels) =>
        levels is [.., var word, Any] && (s_chunks.Contains(word) || s_parts.Contains(word)) ? levels.Length - 1 : null;

    /// <summary>The level with the id of a measurement, in a name from <see cref="NameOf"/>; null for none.</summary>
    public static int? IdLevel(string[] levels) =>
        Array.IndexOf(levels, Any) is >= 0 and var level && level != PartLevel(levels) ? level : null;

    /// <summary>The topic with <see cref="Any"/> at such levels.</summary>
    public string NameOf(string topic)
    {
        var levels = topic.Split('/');
        var hasId = false;
        for (var level = 1; level < levels.Length; level++)
        {
            var isPart =
                level == levels.Length - 1
                && IsNumber(levels[level])
                && (s_chunks.Contains(levels[level - 1]) || (hasId && s_parts.Contains(levels[level - 1])));
            if (isPart || IsId(levels, level))
            {
                levels[level] = Any;
                hasId = true;
            }
        }

        return hasId ? string.Join('/', levels) : topic;
    }

    /// <summary>Notes a live message. Returns true if <see cref="NameOf"/> gives other names from here on.</summary>
    /// <param name="name">The name that it gives the message's topic so far.</param>
    public bool Learn(string name, double seconds)
    {
        var levels = name.Split('/');
        var level = Array.FindLastIndex(levels, OneTimeIds.MayBe);
        if (level < 1 || !FollowsDevice(levels, level))
        {
            return false;
        }

        var id = levels[level];
        levels[level] = Any;
        var key = string.Join('/', levels);
        if (!_first.TryGetValue(key, out var ids) && _first.Count < TopicSurvey.MaxTopics)
        {
            _first[key] = ids = [];
        }

        var isBack = ids?.Exists(one => one.Id == id) != false;
        ids?.Add((id, seconds));
        if (ids is null || (!isBack && ids.Count < LeastIds))
        {
            return false;
        }

        _first[key] = null;
        var pauses = ids.Zip(ids.Skip(1), static (before, after) => after.Seconds - before.Seconds).ToList();
        return !isBack
            && pauses.Min() >= LeastPauseSeconds
            && pauses.Max() <= Spread * pauses.Min()
            && _learned.Add((levels[0], levels.Length, level));
    }

    private bool IsId(string[] levels, int level) =>
        s_bursts.Contains(levels[level - 1])
            ? (IsNumber(levels[level]) && FollowsDevice(levels, level)) || OneTimeIds.IsLongId(levels[level])
            : OneTimeIds.MayBe(levels[level])
                && FollowsDevice(levels, level)
                && (s_measurements.Contains(levels[level - 1]) || _learned.Contains((levels[0], levels.Length, level)));

    private static bool IsNumber(string level) => level.Length > 0 && level.All(char.IsAsciiDigit);

    private static bool FollowsDevice(string[] levels, int level) =>
        !s_devices.Contains(levels[level - 1]) && Enumerable.Range(0, level).Any(at => IsDevice(levels, at));

    private static bool IsDevice(string[] levels, int level)
    {
        var before = level > 0 ? levels[level - 1] : string.Empty;
        return (s_devices.Contains(before) && levels[level].Any(char.IsAsciiDigit))
            || (
                TopicWords.IsNumbered(levels[level]) && !s_gateways.Contains(before) && !Words.Of(levels[level]).Exists(s_gateways.Contains)
            );
    }
}
