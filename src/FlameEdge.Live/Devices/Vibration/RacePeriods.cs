using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>Remembers when a device showed a race, so that a later label can learn the race of its fault. Not thread-safe.</summary>
/// <param name="memory">The stored state of an earlier run; null for none.</param>
internal sealed class RacePeriods(BearingMemory? memory)
{
    private const int MaxCount = 16;

    /// <inheritdoc cref="BearingMemory.Shown"/>
    public RacePeriod[] Shown { get; private set; } = memory?.Shown ?? [];

    /// <inheritdoc cref="BearingMemory.Labelled"/>
    public RacePeriod[] Labelled { get; private set; } = memory?.Labelled ?? [];

    /// <summary>The race of each class whose labels all agree.</summary>
    /// <param name="nameOf">The present name of a class; null if it was removed.</param>
    public static Dictionary<string, Race> OfClasses(IEnumerable<RacePeriod> labelled, Func<string, string?> nameOf) =>
        (
            from period in labelled
            let name = period.Class is null ? null : nameOf(period.Class)
            where name is not null
            group period.Race by name into races
            where races.Distinct().Count() == 1
            select KeyValuePair.Create(races.Key, races.First())
        ).ToDictionary(StringComparer.Ordinal);

    /// <summary>Notes the race of a window.</summary>
    /// <param name="continues">True if the windows just before it showed this race too.</param>
    public void Add(Race race, DateTimeOffset utc, bool continues) =>
        Shown =
            continues && Shown is [.. var older, var last]
                ? [.. older, last with { To = utc }]
                : [.. Shown.TakeLast(MaxCount - 1), new(race, utc, utc)];

    /// <summary>Takes an answer. It replaces the earlier ones within its period.</summary>
    public void Label(GivenAnswer answer)
    {
        if (answer.IsByTime)
        {
            return;
        }

        Unlabel(answer);
        var races = Shown.Where(one => one.From <= answer.To && one.To >= answer.From).Select(static one => one.Race).Distinct();
        if (answer is { IsUsual: false, Class: { } name })
        {
            Labelled = [.. Labelled.Concat(races.Select(race => new RacePeriod(race, answer.From, answer.To, name))).TakeLast(MaxCount)];
        }
    }

    /// <summary>Takes back the answers within the period of this one.</summary>
    public void Unlabel(GivenAnswer answer) => Labelled = Array.FindAll(Labelled, one => one.From < answer.From || one.To > answer.To);
}
