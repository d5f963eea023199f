using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Keeps a withdrawn run from returning through later ones, which go on from its model and learn its copies of rows.</summary>
internal static class Withdrawals
{
    // Every run's document has them. Older ranges are joined, so a gateway that was away for long deletes too much and never too little.
    private const int MaxRanges = 16;

    /// <summary>Call it when the model of the run with this serial number has been withdrawn or removed by a revert.</summary>
    public static void Note(JobRecord record, int serial)
    {
        var versions = record.Results.SelectMany(static result => result.Versions).ToList();
        var next = versions.Where(version => version.IsUsable && version.Serial > serial).Min(static version => (int?)version.Serial);
        var isUnknown = record is { Outcome: null, Document: null }; // No agent knows the present run yet.

        // Each run passes its copies of rows on to the next. So all runs go that lie between the models that stay.
        var before = versions.Where(version => IsValid(version) && version.Serial < serial).Max(static version => (int?)version.Serial);
        AddRange(record, new((before ?? 0) + 1, (next - 1) ?? (isUnknown ? record.Serial - 1 : record.Serial)));
        if (next is not null)
        {
            return;
        }

        versions.FindAll(version => version.Serial > serial).ForEach(static version => version.MayContinue = false);
        if (isUnknown)
        {
            record.Results.ForEach(static result => result.Run.IsPassedOver = false);
            NextRun.ChooseStart(record);
            NextRun.NameCopies(record);
        }
        else if (
            record.Start is { } start
            && !versions.Exists(version => IsValid(version) && version.Source?.Checkpoint == start.Checkpoint)
        )
        {
            record.Results.ForEach(result => result.Run.HasWithdrawnStart |= serial < record.Serial);
        }
    }

    private static void AddRange(JobRecord record, RunRange added)
    {
        List<RunRange> ranges = [];
        foreach (var range in (record.WithdrawnRuns ?? []).Append(added).OrderBy(static one => one.First))
        {
            if (ranges is [.., var last] && range.First <= last.Last + 1)
            {
                ranges[^1] = last with { Last = Math.Max(last.Last, range.Last) };
            }
            else
            {
                ranges.Add(range);
            }
        }

        record.WithdrawnRuns = ranges.Count > MaxRanges ? [new(ranges[0].First, ranges[1].Last), .. ranges.Skip(2)] : ranges;
    }

    private static bool IsValid(StoredVersion version) => version.IsUsable || version.MayContinue;
}
