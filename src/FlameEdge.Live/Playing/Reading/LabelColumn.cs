using FlameEdge.Data.Csv;
using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Finds the column in which people have marked a recording's faults. Watching it would find each fault for free.</summary>
internal static class LabelColumn
{
    // A column with more texts holds a score or names.
    private const int MaxLabels = 20;

    // A column 'fault' alone may be a signal of the machine.
    private static readonly HashSet<string> s_nouns = Words.Set("label labels anomaly");
    private static readonly HashSet<string> s_besideNouns = Words.Set("is fault failure class");

    /// <summary>The column; null if there is none, or if the settings list what is watched.</summary>
    /// <param name="notes">Gets a line about the choice.</param>
    public static string? Find(CsvTable sample, RecordingOptions options, List<string> notes)
    {
        if (options.Fields.Count > 0 || options.States is not null)
        {
            return null;
        }

        var found = sample.Columns.FirstOrDefault(name => name != options.Device && HasName(name) && HasLabels(sample.Texts(name)));
        if (found is not null)
        {
            notes.Add(
                $"{sample.Name}: column '{found}' marks known faults, and is not watched. To watch it, list it with --set 'fields=[…]'."
            );
        }

        return found;
    }

    private static bool HasName(string column) =>
        Words.Of(column) is var words
        && words.Exists(s_nouns.Contains)
        && words.TrueForAll(static word => s_nouns.Contains(word) || s_besideNouns.Contains(word));

    private static bool HasLabels(TextColumn? column) =>
        column is { Distinct.Count: <= MaxLabels } && column.Distinct.Any(static text => text.Length > 0 && LabelWords.IsSound(text));
}
