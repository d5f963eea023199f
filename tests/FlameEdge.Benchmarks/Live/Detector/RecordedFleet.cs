using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>Machines that one monitor watches, with their rows in the order of time and their known faults.</summary>
internal sealed record RecordedFleet(
    FleetSettings Settings,
    IReadOnlyList<string> Fields,
    IReadOnlyList<string> Devices,
    IReadOnlyList<RecordedRow> Rows,
    IReadOnlyList<KnownFault> Faults,
    TimeSpan Pace
)
{
    // An alarm is excused for this long after a time of excused.csv.
    private const double HoursAfterExcused = 2;

    /// <inheritdoc cref="ScoreRules.Excused"/>
    public IReadOnlyList<KnownFault> Excused { get; init; } = [];

    /// <summary>The time after which a false alarm is answered; null for no answers.</summary>
    public TimeSpan? AnswerAfter { get; init; }

    private ScoreRules Rules =>
        ScoreRules.Of(Settings.PlanOf(Fields, Devices), Pace) with
        {
            From = Settings.ScoreFrom,
            Slack = TimeSpan.FromHours(Settings.SlackHours),
            Excused = Excused,
        };

    /// <summary>
    /// Reads a folder with a <c>DEVICE.csv.gz</c> for each machine, <c>faults.csv</c>, <c>set.json</c> and perhaps <c>excused.csv</c>.
    /// </summary>
    public static RecordedFleet Read(string folder)
    {
        using var rows = RecordedRows.Open(new([.. Directory.GetFiles(folder, "*.csv.gz").Order(StringComparer.Ordinal)]), default);
        string[] devices = [.. rows.Devices.Select(static device => device.Name)];
        var settings = FleetSettings.Read(Path.Combine(folder, "set.json"));
        var excused = File.Exists(Path.Combine(folder, "excused.csv")) ? TimesIn("excused.csv") : [];
        return new(settings, rows.Fields, devices, [.. rows.Read()], TimesIn("faults.csv"), rows.Pace)
        {
            Excused = [.. excused.Select(time => time with { To = time.To.AddHours(HoursAfterExcused - settings.SlackHours) })],
        };

        IReadOnlyList<KnownFault> TimesIn(string file) => FaultFile.Read(Path.Combine(folder, file), devices, zone: null, notes: []);
    }

    /// <summary>A score for each device, before its first window.</summary>
    public DeviceScore[] NewScores()
    {
        var rules = Rules;
        return [.. Devices.Select((name, place) => new DeviceScore(name, Rows.First(row => row.Device == place).Time, Faults, rules))];
    }

    /// <summary>Plays the rows as <c>flame-edge watch --file</c> does.</summary>
    /// <param name="takeWindow">Also receives each window; null for nothing.</param>
    public async Task<(DeviceScore[] Scores, IReadOnlyList<PlayedAlarm> Alarms)> PlayAsync(Action<PlayedWindow>? takeWindow = null)
    {
        var scores = NewScores();
        var replay = new Replay(Settings.PlanOf(Fields, Devices), Rows[0].Time, Take, static _ => { })
        {
            Shift = AnswerAfter is { } after ? new(after, Faults, Rules) : null,
        };
        return (scores, await replay.PlayAsync(Rows, CancellationToken.None));

        void Take(PlayedWindow window)
        {
            scores[window.Device].Add(window);
            takeWindow?.Invoke(window);
        }
    }
}
