using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>The bursts of a topic that brings each in several messages.</summary>
/// <param name="Keys">The value of <c>burst</c> that joins them.</param>
/// <param name="Whole">The parts of each burst that the search has heard from its start to its end. There may be none yet.</param>
internal sealed record SeenBursts(TelemetryBurst Keys, List<List<SeenPart>> Whole)
{
    /// <summary>The reason for leaving out a field that only places a message in its burst.</summary>
    public const string OfParts = "parts of a burst";

    /// <summary>The reason for leaving out a topic before one of its bursts was whole.</summary>
    public const string NotWhole = "no whole burst has come yet";

    // The pause between two bursts is much longer than that between two parts.
    private const double LongPauses = 3;

    /// <summary>The fields that number the parts, count them, or name their burst. A time is none of them.</summary>
    public List<string> OwnFields =>
        field ??= [
            .. from value in Whole[0][0].Values
            where value.Name == Keys.Part || value.Name == Keys.Parts || value.Name == Keys.Id || IsCounting(value.Name)
            where !FieldTrace.MayBeTime(value.Text)
            select value.Name,
        ];

    /// <summary>Finds the bursts; null if each message stands for itself.</summary>
    /// <param name="parts">The topic's messages, oldest first.</param>
    /// <param name="now">Seconds since the survey's start.</param>
    public static SeenBursts? Of(SurveyedTopic topic, List<SeenPart> parts, double now)
    {
        if (!parts.Exists(static part => part.Carriers.Any()))
        {
            return null;
        }

        var keys = PartNames.Of(topic.Name.Split('/'), parts);
        var ended = now - BurstKeys.UsualPauseSeconds;
        var found = keys.IsNumbered ? OfNumbered(new(topic, parts, keys, ended), keys) : null;
        if (found is null)
        {
            keys = new() { Id = keys.Id, IdLevel = keys.IdLevel };
            found = OfUnnumbered(new(topic, parts, keys, ended), keys);
        }

        if (found is { Whole: [_, ..] whole } && keys is { Id: null, IdLevel: null })
        {
            keys.Id = IdOf(whole);
        }

        return found;
    }

    /// <summary>One reading for each of the longest bursts, as if it had come in one message.</summary>
    public List<List<SeenValue>> Readings()
    {
        var most = Whole.Max(static burst => burst.Count);
        return
        [
            .. from burst in Whole
            where burst.Count == most || Keys.Parts is not null
            select burst
                .SelectMany(static part => part.Values)
                .GroupBy(static value => value.Name, StringComparer.Ordinal)
                .Where(same => !OwnFields.Contains(same.Key) && !IsInCarrier(same.Key, burst[0]))
                .Select(Joined)
                .ToList(),
        ];
    }

    private static SeenBursts? OfNumbered(PartRuns runs, TelemetryBurst keys)
    {
        var whole = runs.Whole;
        if (keys is { Parts: null, PartLevel: null } && whole.Count == 0)
        {
            return null;
        }

        keys.CountsDown = runs.CountsDown;
        var pause = LongPauses * whole.Select(LongestPause).DefaultIfEmpty().Max();
        keys.PauseSeconds = pause > BurstKeys.PauseOf(keys) ? Math.Min(Math.Ceiling(pause), BurstKeys.LongestPauseSeconds) : null;
        return new(keys, whole);
    }

    // Whole bursts may come quickly too, as after an outage. So the parts must share a time or an id, or come in equal runs.
    private static SeenBursts? OfUnnumbered(PartRuns runs, TelemetryBurst keys)
    {
        if (runs.Whole is not [var first, ..] whole || !whole.TrueForAll(AreAlike))
        {
            return null;
        }

        var isRegular =
            whole.Count > 1
            && whole.TrueForAll(burst => burst.Count == first.Count)
            && runs.ShortestPause > Math.Max(2 * BurstKeys.UsualPauseSeconds, LongPauses * whole.Max(LongestPause));
        var hasId = keys is not { Id: null, IdLevel: null } || IdOf(whole) is not null;
        return isRegular || hasId ? new(keys, whole) : null;
    }

    // Messages for the axes of one burst have other fields, or another text such as "axis": "y".
    private static bool AreAlike(List<SeenPart> burst) =>
        burst.SkipLast(1).All(part => Names(part).SequenceEqual(Names(burst[0])))
        && Names(burst[^1]).All(Names(burst[0]).Contains)
        && burst[0]
            .Values.TrueForAll(value =>
                SeenPart.IsCarrier(value) || ReadingValue.TimeOf(value.Text) is not null || IsSame(burst, value.Name)
            )
        && burst.DistinctBy(static part => part.TextIn("axis") + part.TextIn("channel"), StringComparer.Ordinal).Count() == 1;

    private static IEnumerable<string> Names(SeenPart part) => part.Carriers.Select(static value => value.Name);

    // A time that all parts of a burst share, or a plain id that never comes again.
    private static string? IdOf(List<List<SeenPart>> whole) =>
        whole[0]
            [0]
            .Values.Where(value => FieldTrace.MayBeTime(value.Text) || (value.Name == "id" && whole.Count > 1))
            .Select(static value => value.Name)
            .FirstOrDefault(name =>
                TelemetryChecks.IsName(name)
                && whole.TrueForAll(burst => IsSame(burst, name))
                && whole.DistinctBy(burst => burst[0].TextIn(name), StringComparer.Ordinal).Count() == whole.Count
                && (name == "id" || !IsInWholeSeconds(whole[0][0].TextIn(name)))
            );

    // The parts of a later burst may lie on both sides of a full second.
    private static bool IsInWholeSeconds(string time) =>
        ReadingValue.TimeOf(time) is { Value: < TimeUnits.MaxSeconds and var seconds } && double.IsInteger(seconds);

    private static bool IsSame(List<SeenPart> burst, string name) => burst.TrueForAll(part => part.TextIn(name) == burst[0].TextIn(name));

    private static double LongestPause(List<SeenPart> burst) =>
        burst.Zip(burst.Skip(1), static (before, after) => after.Message.Seconds - before.Message.Seconds).DefaultIfEmpty().Max();

    // A short last part has a value for each sample, such as x.0.
    private static bool IsInCarrier(string name, SeenPart first) =>
        Names(first).Any(list => name.StartsWith($"{list}.", StringComparison.Ordinal));

    private static SeenValue Joined(IEnumerable<SeenValue> same) =>
        same.Aggregate(
            static (all, next) =>
                SeenPart.IsCarrier(all) ? all with { Samples = all.Samples + next.Samples, Bytes = all.Bytes + next.Bytes } : all
        );

    // Such as the place of a part's first sample.
    private bool IsCounting(string name) =>
        Whole[0] is { Count: > 2 } burst
        && burst.Select(part => ReadingValue.Of(part.TextIn(name))).ToList() is var numbers
        && numbers[1] - numbers[0] is { } step and >= 1
        && numbers.Zip(numbers.Skip(1)).All(pair => pair.Second - pair.First == step);
}
