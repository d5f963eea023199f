using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Running;
using FlameEdge.State;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.LiteDb;

/// <summary>Describes what was lost with a damaged database. A note beside the damaged file stores the text for <c>doctor</c>.</summary>
internal static class StateLoss
{
    private const string NoteEnding = ".txt";
    private const int LongestNote = 800;
    private const string Unknown =
        "all that had no file beside the database. "
        + "On an agent these are collected rows, the history of devices, what is usual for them, their alarms and pauses";

    /// <summary>Describes the lost data; null if nothing was lost.</summary>
    /// <param name="collections">The collections that only the database held; null if they are not known.</param>
    /// <param name="restored">The documents that had files.</param>
    public static string? Lost(IReadOnlyCollection<string>? collections, IReadOnlyList<StateChange> restored)
    {
        var answers = restored.Where(IsAnswers).ToList();
        var devices = restored.Where(static document => document.Collection == MonitorStore.Copies).ToList();
        var words = collections?.Select(name => WordsOf(name, hasCopies: devices.Count > 0)).Distinct().ToList()
            ?? [answers.Count == 0 ? $"{Unknown}, and people's answers" : Unknown];
        if (!answers.TrueForAll(IsWhole))
        {
            words.Add("people's answers whose file is damaged too");
        }

        if (!devices.TrueForAll(IsWhole))
        {
            words.Add("the devices whose file is damaged too, with what is usual for them");
        }

        return words.Count == 0 ? null : string.Join("; ", words);
    }

    /// <summary>Describes the restored data.</summary>
    public static string Kept(IReadOnlyList<StateChange> restored) =>
        restored.Where(IsAnswers).Where(IsWhole).Select(static answers => answers.Key).Order(StringComparer.Ordinal).ToList()
            is [_, ..] names
            ? $"{restored.Count} files, with the classes that people have answered for {string.Join(", ", names)}"
            : $"{restored.Count} files";

    /// <summary>Writes the note, if the disk has room. Returns the text that <see cref="Find"/> gives for it.</summary>
    public static string Note(string damagedFile, string lost)
    {
        var note = new FileInfo(Path.GetFullPath(damagedFile + NoteEnding));
        try
        {
            DurableFile.Write(note.FullName, new(Encoding.UTF8.GetBytes(lost)));
        }
        catch (StateException)
        {
            // The loss is also logged.
        }

        return TextOf(note, lost);
    }

    /// <summary>Returns the newest note about a damaged file that is still in the folder, with a remedy; null if there is none.</summary>
    public static string? Find(string folder)
    {
        try
        {
            var note = new DirectoryInfo(folder)
                .EnumerateFiles($"state.db.broken-*{NoteEnding}")
                .Where(static file => File.Exists(file.FullName[..^NoteEnding.Length]))
                .MaxBy(static file => file.LastWriteTimeUtc);
            return note is null ? null : TextOf(note, File.ReadAllText(note.FullName));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string TextOf(FileInfo note, string lost)
    {
        var found = note.Exists ? note.LastWriteTimeUtc : TimeProvider.System.GetUtcNow().UtcDateTime;
        var damaged = Path.Combine(note.DirectoryName ?? string.Empty, "state.db.broken-*");
        return FormattableString.Invariant($"its database was found damaged on {found:yyyy-MM-dd HH:mm} UTC. ")
            + $"Lost: {lost[..Math.Min(lost.Length, LongestNote)]}. Restore a backup (docs/backup.md), "
            + $"or accept the loss: delete {damaged} and start the program again";
    }

    private static bool IsAnswers(StateChange document) => document.Collection == AnswerRows.Collection;

    private static bool IsWhole(StateChange document)
    {
        try
        {
            using var json = JsonDocument.Parse(document.Document ?? default);
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string WordsOf(string collection, bool hasCopies) =>
        collection switch
        {
            "telemetry" => "the collected rows",
            "telemetry_intake" => "incomplete windows, last values and Sparkplug's aliases",
            "live" when hasCopies => "open questions, and up to a day of what the monitors learned on their own",
            "live" => "the devices with their alarms and pauses, and what is usual for them (also from the answers usual and unusual)",
            MonitorStore.Copies => "the devices that had no file yet",
            MonitorStore.Checks => "what all checks but range have learned, which they learn anew",
            "live_history" or "live_hours" or "live_states" or "live_changes" or "live_forms" => "the history of devices",
            Live.Samples.SampleStore.Collection => "the raw samples for late answers",
            Live.Journal.AgentJournal.Collection => "the last day of the journal",
            Live.Journal.OwnJournal.Collection => "the start of the agent's alarms about itself",
            MonitorStore.Datasets => "notes and acknowledgements under 'all'",
            MonitorStore.Marks => "the record of the last readings, so their alarms may come again",
            LastAnswers.Collection => "the way to undo the last answers",
            "live_questions" => "the record of questions",
            "live_models" => "the models of jobs, which the controller sends again",
            "notify_alarms" => "the record of reported alarms, so those that are on are reported again",
            "notify_queues" => "messages that waited for a webhook",
            Live.Notifying.LossNotice.Collection => "the record of the last message about a loss",
            "budget" => "the count of today's bytes",
            AnswerRows.Collection => "people's answers",
            Telemetry.AddedClasses.Collection => "the classes that people have added",
            _ => $"the records '{collection}'",
        };
}
