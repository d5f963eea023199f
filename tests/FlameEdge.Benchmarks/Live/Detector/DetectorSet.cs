using FlameEdge.Models.Telemetry;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>A row of the report: recordings, and what the detector should reach on them.</summary>
/// <param name="Name">What the report and the command line call it.</param>
/// <param name="Folder">The folder that it needs, below that of the data.</param>
/// <param name="Read">Reads that folder.</param>
internal sealed record DetectorSet(string Name, string Folder, Func<string, IEnumerable<RecordedFleet>> Read)
{
    // SKAB lasts hours. It is played so many times slower, and five minutes become a day.
    private const int SkabSlowed = 288;

    // Parts of a joined recording whose faults are cut out: a machine is sound when it is first watched.
    private const int SoundParts = 6;
    private const int SkabWindow = 20;
    private const double HoursOfWeek = 168;
    private const string Turbines = "machines/turbines";

    private static readonly string[] s_features = [.. new TelemetrySettings().Features];
    private static readonly string[] s_singleSensors = ["gearOil", "nacelle", "hub", "generatorBearing1"];

    /// <summary>All rows.</summary>
    public static IReadOnlyList<DetectorSet> All { get; } =
    [
        new("probes", "real-faults/probes", Whole) { IsOfWatch = true },
        new("wells", "real-faults/wells", Whole) { IsOfWatch = true },
        new("spacecraft", "real-faults/spacecraft", Whole) { IsOfWatch = true },
        new("slow", Turbines, static folder => [SlowFaults.InTurbines(RecordedFleet.Read(folder))]) { IsOfWatch = true },
        new("wear", Turbines, static _ => [SlowFaults.WornPumps()]) { IsOfWatch = true },
        new("made-step", Turbines, static folder => [PlantedFaults.Step.In(RecordedFleet.Read(folder))]) { Goal = (25, 0.25, 0.52) },
        new("made-drift", Turbines, static folder => [PlantedFaults.Drift.In(RecordedFleet.Read(folder))]) { Goal = (25, 0.25, 0.57) },
        new("made-stuck", Turbines, static folder => [PlantedFaults.Stuck.In(RecordedFleet.Read(folder))]) { Goal = (19, 0.30, 0.43) },
        new("made-peers", Turbines, static folder => WithOneSensor(RecordedFleet.Read(folder))) { Goal = (62, 0.10, 0.47) },
        new("asd", "machines/asd", Whole) { Goal = (21, 2.4, 0.31) },
        new("smd", "machines/smd", Whole) { Goal = (14, 1, 0.25) },
        new("chemical", "machines/chemical", Whole),
        new("turbines", Turbines, Whole),
        new("nab", "nab", static folder => RecordingFolders.Nab(folder).Select(NabSamples)) { Goal = (9, 0.6, 0.26) },
        new("nab-6h", "nab", static folder => RecordingFolders.Nab(folder).Select(NabHours)),
        new("skab", "skab", static folder => SkabMachines(folder).Select(static one => Skab(one, isRangeAlone: false))),
        new("skab-range", "skab", static folder => SkabMachines(folder).Select(static one => Skab(one, isRangeAlone: true))),
        new("skab-modes", "skab", static folder => SkabModes(folder).Select(static one => Skab(one, isRangeAlone: true))),
    ];

    /// <summary>The faults to find, the most false alarms a week, and the least average precision; null for no goal.</summary>
    public (int Found, double FalseAlarms, double Precision)? Goal { get; init; }

    /// <summary>True if the set is played with the defaults of <c>flame-edge watch --file</c>, beside the simple rules.</summary>
    public bool IsOfWatch { get; init; }

    /// <summary>False alarms a week as the report shows them. For SKAB they are those of an hour of the recording.</summary>
    public double Shown(double perWeek) => Folder == "skab" ? perWeek * SkabSlowed / HoursOfWeek : perWeek;

    /// <summary>
    /// A record of SKAB with windows of 20 s, alarms after 30 s, and one false alarm an hour, all in the recording's time.
    /// </summary>
    public static RecordedFleet Skab(Recording recording, bool isRangeAlone)
    {
        var checks = isRangeAlone ? """, "checks": ["range"]""" : string.Empty;
        var alarm = $$"""{ "raiseAfter": "{{30 * SkabSlowed}}s", "clearAfter": "{{60 * SkabSlowed}}s"{{checks}} }""";
        return (recording with { SampleSeconds = SkabSlowed }).ToFleet(
            new(SkabWindow, 1, s_features, HoursOfWeek / SkabSlowed) { Alarm = alarm }
        );
    }

    private static IEnumerable<RecordedFleet> Whole(string folder) => [RecordedFleet.Read(folder)];

    private static IEnumerable<RecordedFleet> WithOneSensor(RecordedFleet fleet) =>
        s_singleSensors.Select(field => PlantedFaults.Step.In(fleet, field));

    private static RecordedFleet NabSamples(Recording series) => series.ToFleet(new(1, 1, ["mean"], 1));

    private static RecordedFleet NabHours(Recording series) =>
        series.ToFleet(new((int)Math.Round(TimeSpan.FromHours(6).TotalSeconds / series.SampleSeconds), 1, s_features, 1));

    private static IEnumerable<Recording> SkabMachines(string folder) =>
        RecordingFolders.Skab(folder).Faulty.Select(static machine => RecordingFolders.SoundAtFirst(machine, SoundParts));

    private static IEnumerable<Recording> SkabModes(string folder) =>
        from sound in RecordingFolders.Skab(folder).Sound.Take(1)
        from machine in SkabMachines(folder)
        select RecordingFolders.Alternating(machine, sound);
}
