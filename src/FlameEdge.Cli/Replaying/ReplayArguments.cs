using System.CommandLine;
using System.Globalization;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Run;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Replaying;

/// <summary>The options of <c>watch --file</c>.</summary>
internal sealed class ReplayArguments
{
    private readonly Option<string[]> _files = Several(
        "--file",
        "CSV",
        "recordings, also as .xlsx, .parquet, .zip or .gz; each file is one device"
    );
    private readonly Option<string?> _device = One(
        "--device",
        "COLUMN",
        "the column that names each row's device; none for one device in each file"
    );
    private readonly Option<string[]> _time = Several(
        "--time",
        "COLUMN",
        "the column or columns of the time; by default the first with times"
    );
    private readonly Option<string?> _timeFormat = One(
        "--time-format",
        "FORMAT",
        "the form of the times, such as 'dd/MM/yyyy HH:mm'; by default it is found"
    );
    private readonly Option<string?> _zone = One(
        "--time-zone",
        "ZONE",
        $"the zone of times that name none, such as {ZoneNames.Example}; by default UTC"
    );
    private readonly Option<string?> _decimal = One(
        "--decimal",
        "MARK",
        "decimal mark of the files, if their numbers can be read in two ways"
    );
    private readonly Option<string?> _encoding = EncodingOption.Create();
    private readonly Option<string[]> _missing = Several("--missing", "TEXT", "further texts or numbers that mark a missing value");
    private readonly Option<string?> _telemetry = One(
        "--telemetry",
        "FILE",
        "an agent's configuration, whose dataset and monitor are used"
    );
    private readonly Option<string?> _dataset = One("--dataset", "NAME", "the dataset in that file, or the name for the assumed one");
    private readonly Option<string[]> _set = Several(
        "--set",
        "KEY=VALUE",
        "change a setting, such as window.samples=6 or monitors.DATASET.alarm.raiseAfter=2m; write lists as JSON"
    );

    private readonly Option<string?> _rate = One("--false-alarms-per-week", "N", "false alarms that you accept for each device, 0.05 to 5");
    private readonly Option<string?> _faults = One("--faults", "CSV", "known faults, with the columns device, from, to and what");
    private readonly Option<string?> _label = One("--label", "COLUMN", "the column that marks known faults");
    private readonly Option<string?> _from = One(
        "--score-from",
        "TIME",
        "compare alarms with faults from this time on; by default from the second day"
    );
    private readonly Option<string?> _slack = One(
        "--slack",
        "TIME",
        "time after a known fault in which an alarm does not count as false, such as 3d"
    );
    private readonly Option<string?> _answerAfter = One(
        "--answer-after",
        "TIME",
        "answer 'usual' to each alarm outside the known faults after this time, such as 8h"
    );
    private readonly Option<string?> _scores = One("--scores", "FILE", "a CSV file for the score of each window, where 1 is the limit");
    private readonly Option<string[]> _keep = Several(
        "--keep",
        "DEVICE",
        "store what is usual for this device in a stopped agent's state; needs --telemetry"
    );
    private readonly Option<string?> _state = One(
        "--state",
        "FOLDER",
        "the state folder of that agent; by default the one in its configuration"
    );
    private readonly Option<string?> _out = One(
        "--out",
        "FOLDER",
        "folder for the picture and the table; by default out/ and the first file's name"
    );
    private readonly Option<string> _format = new("--format") { Description = "format of the output", DefaultValueFactory = _ => "text" };

    /// <summary>Adds the options to a verb.</summary>
    public ReplayArguments(Command verb)
    {
        _decimal.AcceptOnlyFromAmong(".", ",");
        _format.AcceptOnlyFromAmong("text", "json");
        Option[] all =
        [
            _files,
            _device,
            _time,
            _timeFormat,
            _zone,
            _decimal,
            _encoding,
            _missing,
            _telemetry,
            _dataset,
            _set,
            _rate,
            _faults,
            _label,
            _from,
            _slack,
            _answerAfter,
            _scores,
            _keep,
            _state,
            _out,
            _format,
        ];
        Array.ForEach(all, verb.Add);
    }

    /// <summary>Reads the options. Returns null without <c>--file</c>.</summary>
    /// <exception cref="TopologyException">An option is wrong.</exception>
    public ReplayRequest? Read(ParseResult parsed)
    {
        if (parsed.GetValue(_files) is not [_, ..] words)
        {
            return null;
        }

        RequirePartners(parsed);
        var files = FileSearch.ExpandPatterns(words);
        var recording = new RecordingOptions([.. files.DistinctBy(static file => file.Length == 0 ? file : Path.GetFullPath(file))])
        {
            Device = parsed.GetValue(_device) is not "none" and var device ? device : null,
            HasOneDevice = parsed.GetValue(_device) is "none",
            Label = parsed.GetValue(_label),
            Time = parsed.GetValue(_time) ?? [],
            TimeFormat = TimeFormat.Of(parsed.GetValue(_timeFormat)),
            Zone = parsed.GetValue(_zone) is { } zone ? ZoneOf(zone) : null,
            Csv = new()
            {
                DecimalMark = parsed.GetValue(_decimal)?[0],
                Missing = parsed.GetValue(_missing) ?? [],
                Encoding = parsed.GetValue(_encoding),
            },
        };
        string[] rate = parsed.GetValue(_rate) is { } text ? [$"alarm.falseAlarmsPerWeek={text}"] : [];
        return new(recording, parsed.GetValue(_out) ?? Path.Combine("out", SafeName.From(RecordingFile.DeviceOf(files[0])) ?? "watch"))
        {
            Telemetry = parsed.GetValue(_telemetry),
            Dataset = parsed.GetValue(_dataset),
            Changes = [.. parsed.GetValue(_set) ?? [], .. rate],
            Faults = parsed.GetValue(_faults),
            ScoreFrom = parsed.GetValue(_from) is { } from ? TimeOf(from, recording.Zone) : null,
            Slack = DurationOf(parsed, _slack, TimeSpan.FromDays(366), "a year") ?? TimeSpan.Zero,
            AnswerAfter = DurationOf(parsed, _answerAfter, TimeSpan.FromDays(6), "6 days"),
            Scores = parsed.GetValue(_scores),
            Kept = [.. (parsed.GetValue(_keep) ?? []).Select(ComposedText.Of).Distinct(StringComparer.Ordinal)],
            State = parsed.GetValue(_state),
            IsJson = parsed.GetValue(_format) == "json",
        };
    }

    private static Option<string?> One(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    private static Option<string[]> Several(string name, string value, string description) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            AllowMultipleArgumentsPerToken = true,
        };

    /// <summary>The zone that <c>--time-zone</c> names.</summary>
    /// <exception cref="TopologyException">There is no such zone.</exception>
    public static TimeZoneInfo ZoneOf(string name) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone)
            ? zone
            : throw new TopologyException(
                $"--time-zone '{name}': this computer knows no such zone; write one like {ZoneNames.Example}"
                    + (OperatingSystem.IsWindows() ? ", as 'tzutil /l' lists them" : " or Etc/GMT-2")
            );

    private static DateTimeOffset TimeOf(string text, TimeZoneInfo? zone) =>
        text is [_, _, _, _, '-', ..]
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? zone is null || LocalTimes.HasZone(text)
                ? time
                : new LocalTimes(zone).ToUtc(time)
            : throw new TopologyException($"--score-from '{text}' is not a time; write one like 2025-01-31 or 2025-01-31T14:05Z");

    private static TimeSpan? DurationOf(ParseResult parsed, Option<string?> option, TimeSpan longest, string words) =>
        parsed.GetValue(option) is not { } text ? null
        : Durations.TryParse(text, out var time) && time <= longest ? time
        : throw new TopologyException($"{option.Name} '{text}' must be a time of up to {words}, such as 30m, 8h or 3d");

    private void RequirePartners(ParseResult parsed)
    {
        (Option Given, Option[] Needed, string Why)[] rules =
        [
            (_keep, [_telemetry], "the replay must use the agent's own fields and window"),
            (_state, [_keep], "only that option writes to an agent's state"),
            (_from, [_faults, _label], "it changes how known faults are scored"),
            (_answerAfter, [_faults, _label], "only the known faults tell which alarms are false"),
            (_slack, [_faults, _label], "it changes how known faults are scored"),
        ];
        foreach (var (given, needed, why) in rules.Where(rule => IsGiven(rule.Given) && !Array.Exists(rule.Needed, IsGiven)))
        {
            throw new TopologyException($"{given.Name} needs {string.Join(" or ", needed.Select(static option => option.Name))}: {why}");
        }

        bool IsGiven(Option option) => parsed.GetResult(option) is { Implicit: false };
    }
}
