namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>SKAB's own scores: each record is watched alone, and each of its rows from the 400th on is judged.</summary>
/// <param name="F1">Of the rows in alarm against the faulty ones.</param>
/// <param name="False">The share of the sound rows that are in alarm.</param>
/// <param name="Missed">The share of the faulty rows that are not.</param>
/// <param name="F1OfAlways">What an alarm that never ends reaches.</param>
internal sealed record SkabScore(double F1, double False, double Missed, double F1OfAlways)
{
    private const int LearnedRows = 400;

    public static async Task<SkabScore> OfAsync(string folder, bool isRangeAlone)
    {
        var rows = new List<(bool IsFaulty, bool IsInAlarm)>();
        foreach (var machine in RecordingFolders.Skab(folder).Faulty)
        {
            foreach (var part in Enumerable.Range(0, machine.Parts.Count))
            {
                var record = DetectorSet.Skab(RecordingFolders.PartOf(machine, part), isRangeAlone);
                await record.PlayAsync(window =>
                {
                    if (window.Time >= record.Rows[LearnedRows].Time)
                    {
                        rows.Add((record.Faults.Any(fault => window.Time >= fault.From && window.Time <= fault.To), window.IsInAlarm));
                    }
                });
            }
        }

        double faulty = rows.Count(static row => row.IsFaulty),
            alarmed = rows.Count(static row => row.IsInAlarm);
        double both = rows.Count(static row => row is (true, true));
        return new(
            2 * both / (faulty + alarmed),
            (alarmed - both) / (rows.Count - faulty),
            1 - (both / faulty),
            2 * faulty / (rows.Count + faulty)
        );
    }
}
