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
    /// <inheritdoc cref="ScoreRules.Excused"/>
    public IReadOnlyList<KnownFault> Excused { get; init; } = [];

    /// <summary>Reads a folder with a <c>DEVICE.csv.gz</c> for each machine, <c>faults.csv</c> and <c>set.json</c>.</summary>
    public static RecordedFleet Read(string folder)
    {
        using var rows = RecordedRows.Open(new([.. Directory.GetFiles(folder, "*.csv.gz").Order(StringComparer.Ordinal)]), default);
        string[] devices = [.. rows.Devices.Select(static device => device.Name)];
        var faults = FaultFile.Read(Path.Combine(folder, "faults.csv"), devices, zone: null, notes: []);
        return new(FleetSettings.Read(Path.Combine(folder, "set.json")), rows.Fields, devices, [.. rows.Read()], faults, rows.Pace);
    }

    /// <summary>Plays the rows as <c>flame-edge watch --file</c> does.</summary>
    /// <param name="takeWindow">Also receives each window; null for nothing.</param>
    public async Task<DeviceScore[]> PlayAsync(Action<PlayedWindow>? takeWindow = null)
    {
        var plan = Settings.PlanOf(Fields, Devices);
        var rules = ScoreRules.Of(plan, Pace) with
        {
            From = Settings.ScoreFrom,
            Slack = TimeSpan.FromHours(Settings.SlackHours),
            Excused = Excused,
        };
        DeviceScore[] scores =
        [
            .. Devices.Select((name, place) => new DeviceScore(name, Rows.First(row => row.Device == place).Time, Faults, rules)),
        ];
        await new Replay(plan, Rows[0].Time, Take, static _ => { }).PlayAsync(Rows, CancellationToken.None);
        return scores;

        void Take(PlayedWindow window)
        {
            scores[window.Device].Add(window);
            takeWindow?.Invoke(window);
        }
    }
}
