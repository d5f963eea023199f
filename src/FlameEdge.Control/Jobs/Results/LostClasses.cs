using System.Buffers;
using FlameEdge.Federated;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>The classes that an earlier version has learned, and a new one has not.</summary>
/// <param name="Forgotten">Those that the new run's rows lacked.</param>
/// <param name="Removed">Those that people have removed or corrected.</param>
internal sealed record LostClasses(IReadOnlyList<string> Forgotten, IReadOnlyList<string> Removed)
{
    /// <summary>The most names that are kept of each kind. They go into retained messages.</summary>
    public const int MaxNames = 16;

    /// <summary>The classes that only the new run has learned.</summary>
    public IReadOnlyList<string> Gained { get; init; } = [];

    /// <summary>Compares the classes of two runs; null if they answer different questions.</summary>
    /// <param name="learned">The classes that the earlier run has learned.</param>
    public static LostClasses? Of(DataDescription earlier, IReadOnlyList<string> learned, DataDescription next)
    {
        var hasOtherLabel = (earlier.Label, next.Label) is ({ } before, { } now) && !before.Equals(now, StringComparison.OrdinalIgnoreCase);
        var hasOtherBands = !(earlier.Bands ?? []).SequenceEqual(next.Bands ?? []);
        if (hasOtherLabel || hasOtherBands || next.PredictsInput || next.Measured is not null)
        {
            return null;
        }

        var lost = KnownData.Unknown(LearnedClasses.Of(next), learned).ToList();
        var forgotten = KnownData.Unknown(next.Removed ?? [], lost).ToList();
        return new([.. forgotten.Take(MaxNames)], [.. lost.Except(forgotten, StringComparer.Ordinal).Take(MaxNames)])
        {
            Gained = [.. KnownData.Unknown(learned, LearnedClasses.Of(next))],
        };
    }

    /// <summary>Compares the classes in the snapshots of two runs; null if one has none.</summary>
    /// <param name="namesUnlearned">False if 0.5.0 or older made the earlier one. Only its score shows which classes had no rows.</param>
    /// <exception cref="Diagnostics.PayloadException">One is not a snapshot.</exception>
    public static LostClasses? Of(ReadOnlySequence<byte> earlier, bool namesUnlearned, ReadOnlySequence<byte> next)
    {
        if (RunSnapshot.ClassesOf(earlier) is not ({ } before, var matrix) || RunSnapshot.ClassesOf(next).Description is not { } now)
        {
            return null;
        }

        var scores = namesUnlearned ? [] : matrix?.Classes ?? [];
        var withoutRows = before.Classes.Zip(scores).Where(static one => one.Second.Rows == 0).Select(static one => one.First);
        return Of(before, [.. LearnedClasses.Of(before).Except(withoutRows, StringComparer.Ordinal)], now);
    }
}
