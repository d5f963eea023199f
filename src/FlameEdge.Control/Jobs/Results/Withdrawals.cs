using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Keeps a withdrawn run from returning through later ones, which go on from its model.</summary>
internal static class Withdrawals
{
    /// <summary>Call it when the model of the run with this serial number has been withdrawn or removed by a revert.</summary>
    public static void Note(JobRecord record, int serial)
    {
        var versions = record.Results.SelectMany(static result => result.Versions).ToList();
        var next = versions.Where(version => version.IsUsable && version.Serial > serial).Min(static version => (int?)version.Serial);
        if (next is not null)
        {
            return;
        }

        versions.FindAll(version => version.Serial > serial).ForEach(static version => version.MayContinue = false);
        if (record is { Outcome: null, Document: null })
        {
            // No agent knows the present run yet.
            record.Results.ForEach(static result => result.Run.IsPassedOver = false);
            NextRun.ChooseStart(record);
        }
        else if (record.Start is { } start && !versions.Exists(version => IsValid(version) && version.Source?.Checkpoint == start.Checkpoint))
        {
            record.Results.ForEach(result => result.Run.HasWithdrawnStart |= serial < record.Serial);
        }
    }

    private static bool IsValid(StoredVersion version) => version.IsUsable || version.MayContinue;
}
