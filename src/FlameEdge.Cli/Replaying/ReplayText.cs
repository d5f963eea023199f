using System.Globalization;
using FlameEdge.Live;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Telemetry;
using static System.FormattableString;

namespace FlameEdge.Cli.Replaying;

/// <summary>Writes the result of a replay as readable text.</summary>
internal sealed class ReplayText(TextWriter output, ReplayOutcome outcome, ReplayRequest request)
{
    // Only this many alarms for missing values are shown. The table on disk lists all of them.
    private const int MaxSilences = 5;

    private readonly RecordedRows _rows = outcome.Setup.Rows;

    public void Write()
    {
        WriteRecording();
        WriteIncidents(outcome.Incidents);
        WriteSilences([.. outcome.Alarms.Where(static alarm => alarm.IsSilence)]);
        output.WriteLine();
        var each = _rows.Devices.Count > 1 ? " for each device" : string.Empty;
        if (outcome.Incidents.Count(static incident => !incident.IsUnusual) is > 0 and var ofRules)
        {
            output.WriteLine($"{Counted(ofRules, "incident")} of states and limits. The figures below are those of unusual behaviour.");
        }

        var count = outcome.Incidents.Count(static incident => incident.IsUnusual);
        output.WriteLine(
            Invariant($"{Counted(count, "incident")}, {outcome.IncidentsPerWeek:0.0#} a week{each}; ")
                + Invariant($"{outcome.ShareInAlarm:0.0 %} of the time in alarm{Resting(outcome.ShareResting)}.")
        );
        if (outcome.Score is { } score)
        {
            WriteScore(score);
        }

        if (outcome.Answers is { } answers && request.AnswerAfter is { } after)
        {
            output.WriteLine(
                $"{Counted(answers, "false alarm")} got the answer 'usual' after {TimeWords.Of(after)}, "
                    + $"which has prevented or delayed {Counted(outcome.Covered.Count, "further alarm")}. "
                    + "These answers are never wrong; people's can be."
            );
        }

        output.WriteLine($"Picture and table: {outcome.Files[0]}, {Path.GetFileName(outcome.Files[1])}");
        output.WriteLine($"Page: {outcome.Files[^1]}");
        if (request.Scores is { } scores)
        {
            output.WriteLine($"Scores: {scores}");
        }

        if (outcome.Kept.Count > 0)
        {
            output.WriteLine(
                $"The agent has stored what is usual for {RecordingRemarks.ListOf(outcome.Kept)}, and can raise alarms as soon as it starts."
            );
        }

        WriteSettings();
    }

    private static string Counted(long count, string noun) =>
        $"{count.ToString("#,0", CultureInfo.InvariantCulture).Replace(',', ' ')} {noun}{(count == 1 ? string.Empty : "s")}";

    private static string Resting(double? share) => share > 0 ? Invariant($", and {share:0.0 %} resting") : string.Empty;

    private static string Minute(DateTimeOffset time) => Invariant($"{time:yyyy-MM-dd HH:mm}");

    private void WriteRecording()
    {
        var dataset = outcome.Setup.Plan.Dataset;
        var pace = _rows.Pace;
        var every =
            pace == TimeSpan.Zero ? string.Empty
            : pace.TotalSeconds < 1 ? Invariant($", one every {pace.TotalMilliseconds:0.###} ms")
            : $", one every {TimeWords.Of(pace)}";
        var devices = _rows.Devices.Count > 1 ? $" of {_rows.Devices.Count} devices" : string.Empty;
        var states = _rows.States.Count > 0 ? $", {Counted(_rows.States.Count, "state")}" : string.Empty;
        var files = RecordingRemarks.ListOf(_rows.Files.Select(static file => file.Name));
        output.WriteLine($"{files}: {Counted(_rows.Count, "row")}{devices}{every}; {Counted(_rows.Fields.Count, "value")}{states}.");
        var time = string.Join("' and '", _rows.Files[0].Times.Columns);
        output.WriteLine($"The time is in '{time}', from {Minute(_rows.First)} to {Minute(_rows.Last)} UTC.");
        var window =
            outcome.Setup.Plan.HasWindows ? "Each row is a finished window"
            : WindowBuffer.IsByTime(dataset) ? Invariant($"Windows of {dataset.Window.Seconds} s")
            : WindowBuffer.LengthsOf(dataset).Samples is > 1 and var samples ? $"Windows of {samples} rows"
            : "Each row is a window";
        var source = request.Telemetry is { } file ? $"from {file}" : "assumed";
        output.WriteLine(
            $"{window}, with {string.Join(", ", dataset.Features)}; "
                + Invariant(
                    $"false alarms asked for: {outcome.Setup.Plan.Monitor.Alarm.FalseAlarmsPerWeek} a week. The settings are {source}."
                )
        );
    }

    private void WriteIncidents(IReadOnlyList<PlayedIncident> incidents)
    {
        if (incidents.Count > 0)
        {
            output.WriteLine();
            WriteTable(["device", "from", "lasted", "why"], incidents.Select(CellsOf));
        }
    }

    private void WriteSilences(IReadOnlyList<PlayedAlarm> alarms)
    {
        if (alarms.Count > 0)
        {
            var longest = alarms.OrderByDescending(static alarm => alarm.To - alarm.From).Take(MaxSilences);
            output.WriteLine();
            output.WriteLine(
                $"Gaps and missing values raise {Counted(alarms.Count, "alarm")} of the kind 'silent', which the figures leave out"
                    + (alarms.Count > MaxSilences ? ". The longest:" : ":")
            );
            WriteTable(["device", "from", "lasted", "why"], longest.OrderBy(static alarm => alarm.From).Select(CellsOf));
        }
    }

    private static string[] CellsOf(PlayedAlarm alarm) => CellsOf(alarm.Device, alarm.From, alarm.To, alarm.IsOpen, alarm.Why, alarm.End);

    private static string[] CellsOf(PlayedIncident one) => CellsOf(one.Device, one.From, one.To, one.IsOpen, one.Why, one.End);

    private static string[] CellsOf(string device, DateTimeOffset from, DateTimeOffset to, bool isOpen, string why, LiveAlarmEnd? end) =>
        [device, Minute(from), $"{TimeWords.Of(to - from)}{(isOpen ? "+" : string.Empty)}", end is null ? why : $"{why}. Then {end.Text}"];

    private void WriteScore(ReplayScore score)
    {
        var delay = score.Delay is { } time ? $", {TimeWords.Of(time)} after their start" : string.Empty;
        output.WriteLine(Invariant($"Known faults: {score.Found} of {score.Faults.Count} found{delay}; by chance {score.Chance:0.0}."));
        if (score.FalseIncidentsPerWeek is { } rate)
        {
            output.WriteLine(
                $"Outside them: {Counted(score.FalseIncidents, "other incident")}, "
                    + Invariant($"{rate:0.0#} a week; {score.SoundInAlarm:0.0 %} of that time in alarm{Resting(score.SoundResting)}.")
            );
        }

        if (score.Precision is { } precision)
        {
            output.WriteLine(Invariant($"Average precision of the scores: {precision:0.00}; by chance {score.PrecisionByChance:0.00}."));
        }

        if (score.Faults.Where(static fault => fault.FoundAt is null).Select(static fault => fault.Fault).ToList() is [_, ..] missed)
        {
            output.WriteLine($"Missed: {RecordingRemarks.ListOf(missed.Select(NameOf))}.");
        }
    }

    private string NameOf(KnownFault fault) =>
        (_rows.Devices.Count > 1 ? $"{fault.Device} " : string.Empty)
        + Minute(fault.From)
        + (fault.What.Length > 0 ? $" ({fault.What})" : string.Empty);

    // The first column names the device and is left out for a single device. Lines are not wrapped, so each alarm stays on one line.
    private void WriteTable(string[] header, IEnumerable<string[]> rows)
    {
        var lines = rows.Prepend(header).Select(cells => _rows.Devices.Count > 1 ? cells : cells[1..]).ToList();
        int[] widths = [.. lines[0].Select((_, column) => lines.Max(cells => cells[column].Length))];
        foreach (var cells in lines)
        {
            output.WriteLine($"  {string.Join("   ", cells.Select((cell, column) => cell.PadRight(widths[column])))}".TrimEnd());
        }
    }

    private void WriteSettings()
    {
        var settings = outcome.Setup.Settings;
        output.WriteLine();
        output.WriteLine(
            request.Telemetry is null
                ? "Settings for an agent. Change 'filter' and 'deviceLevel' to the topics of your sensors:"
                : "Settings for an agent:"
        );
        output.WriteLine("{");
        output.WriteLine($"  \"telemetry\": [{settings.Telemetry.ToJsonString(ReplayJson.Readable)}],");
        output.WriteLine($"  \"monitors\": [{settings.Monitor.ToJsonString(ReplayJson.Readable)}]");
        output.WriteLine("}");
    }
}
