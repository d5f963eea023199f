using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>A dataset of sensor messages with a valid input. The messages of an input take the topics in turn.</summary>
internal sealed class PlayedSensors(string keys, string[] topics, byte[] seed)
{
    public TelemetrySettings Settings { get; } = Read(keys);

    public byte[] Seed => seed;

    public (TelemetryIntake Intake, List<TelemetryRow> Rows) Play(byte[] input, TestClock clock)
    {
        var intake = new TelemetryIntake(Settings, clock, static _ => { });
        List<TelemetryRow> rows = [];
        foreach (var (index, message) in Parts.Split(input).Index())
        {
            rows.AddRange(intake.Take(new(topics[index % topics.Length], message)));
            clock.Advance(TimeSpan.FromSeconds(1));
            rows.AddRange(intake.Tick());
        }

        rows.AddRange(intake.Tick(isEnding: true));
        return (intake, rows);
    }

    private static TelemetrySettings Read(string keys)
    {
        var reading = TelemetryReading.Read(Parts.Of($"[{{'name':'plant',{keys}}}]"));
        return reading.Sources is [var settings] ? settings : throw new InvalidOperationException(string.Join('\n', reading.Refused));
    }
}
