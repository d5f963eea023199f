using FlameEdge.Live.Classifying;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>
/// Finds known faults in a recording's labels. A fault is a run of a device's rows with the same label, unless that label means healthy.
/// </summary>
internal static class LabelledFaults
{
    /// <summary>Finds the faults in a recording.</summary>
    /// <param name="soundClass">An additional label that means healthy; null for none.</param>
    /// <param name="notes">Receives a note that lists which labels count as faults.</param>
    public static IReadOnlyList<KnownFault> Of(RecordedRows rows, string? soundClass, ICollection<string> notes)
    {
        var counts = rows.Read().CountBy(static row => row.Label).ToDictionary();
        bool[] isSound = [.. rows.Labels.Select(label => LabelWords.IsSound(label) || label == soundClass)];
        if (!counts.Keys.Any(label => isSound[label]))
        {
            isSound[counts.MaxBy(pair => (!LabelWords.NamesFault(rows.Labels[pair.Key]), pair.Value)).Key] = true;
        }

        var named = counts.Keys.Order().ToLookup(label => isSound[label], label => $"\"{rows.Labels[label]}\"");
        notes.Add(
            $"These labels count as healthy: {RecordingRemarks.ListOf(named[true])}. "
                + $"These count as faults: {RecordingRemarks.ListOf(named[false])}."
        );
        var faults = new List<KnownFault>();
        var open = new (int Label, int Fault)?[rows.Devices.Count];
        foreach (var row in rows.Read())
        {
            if (isSound[row.Label])
            {
                open[row.Device] = null;
            }
            else if (open[row.Device] is var (label, fault) && label == row.Label)
            {
                faults[fault] = faults[fault] with { To = row.Time };
            }
            else
            {
                open[row.Device] = (row.Label, faults.Count);
                faults.Add(new(rows.Devices[row.Device].Name, row.Time, row.Time, rows.Labels[row.Label]));
            }
        }

        return faults;
    }
}
