using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Cli.Replaying;

/// <summary>The faults of <c>--faults</c> and <c>--label</c>.</summary>
internal static class KnownFaults
{
    /// <summary>
    /// Returns the faults within the recording; null if none are named or marked. Adds a note to the setup about the other faults.
    /// </summary>
    /// <exception cref="Diagnostics.DatasetException">The file of faults is missing or broken.</exception>
    public static IReadOnlyList<KnownFault>? Of(ReplayRequest request, ReplaySetup setup)
    {
        var rows = setup.Rows;
        var notes = setup.Notes;
        var listed = request.Faults is { } path
            ? FaultFile.Read(path, setup.Plan.Devices, request.Recording.Zone, notes, request.Recording.Csv.Encoding)
            : null;
        var hasLabels = request.Recording.Label is not null || (listed is null && rows.Files.All(static file => file.Label is not null));
        var labelled = hasLabels ? LabelledFaults.Of(rows, setup.Plan.Dataset.Classes.FirstOrDefault(), notes) : null;
        if (listed is null && labelled is null)
        {
            return null;
        }

        var devices = rows.Devices.ToDictionary(static device => device.Name, StringComparer.Ordinal);
        var faults = (listed ?? []).Concat(labelled ?? []).ToLookup(fault => devices.ContainsKey(fault.Device));
        if (faults[false].Any())
        {
            var others = RecordingRemarks.ListOf(faults[false].Select(static fault => fault.Device).Distinct());
            notes.Add(
                $"Known faults of other devices are left out: {faults[false].Count()}, of {others}. "
                    + $"The recording has {RecordingRemarks.ListOf(devices.Keys)}."
            );
        }

        var inside = faults[true]
            .Where(fault => fault.To >= devices[fault.Device].First && fault.From <= devices[fault.Device].Last)
            .ToList();
        if (faults[true].Count() - inside.Count is > 0 and var outside)
        {
            notes.Add($"Known faults before or after the rows of their device are left out: {outside}.");
        }

        return inside;
    }
}
