using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>The content of a <c>set.json</c>: the window, the false alarms that are asked for, and which alarms count.</summary>
/// <remarks>The defaults are those of <c>flame-edge watch --file</c>. Null for the features means <c>mean</c>.</remarks>
internal sealed record FleetSettings(int Samples = 1, int Step = 1, IReadOnlyList<string>? Features = null, double FalseAlarmsPerWeek = 1)
{
    public DateTimeOffset? ScoreFrom { get; init; }

    public double SlackHours { get; init; }

    public string AcceptAfter { get; init; } = MonitorSettings.Never;

    public bool Peers { get; init; }

    /// <summary>Further keys of the monitor's <c>alarm</c>, as a JSON object.</summary>
    public string Alarm { get; init; } = "{}";

    /// <summary>The checks that may raise an alarm, unless <see cref="Alarm"/> names them; null for the default ones.</summary>
    public IReadOnlyList<string>? Checks { get; init; }

    public static FleetSettings Read(string path) =>
        JsonSerializer.Deserialize<FleetSettings>(File.ReadAllText(path), JsonSerializerOptions.Web)
        ?? throw new InvalidDataException($"{path} has no settings");

    /// <summary>The dataset and the monitor, as an agent reads them.</summary>
    public ReplayPlan PlanOf(IReadOnlyList<string> fields, IReadOnlyList<string> devices)
    {
        var alarm = JsonSerializer.Deserialize<JsonObject>(Alarm) ?? [];
        alarm["falseAlarmsPerWeek"] = FalseAlarmsPerWeek;
        alarm["acceptAfter"] = AcceptAfter;
        if (Checks is not null)
        {
            alarm["checks"] ??= JsonSerializer.SerializeToNode(Checks);
        }

        var monitor = new JsonObject
        {
            ["dataset"] = "machines",
            ["peers"] = Peers,
            ["alarm"] = alarm,
        };
        var dataset = new TelemetrySettings
        {
            Name = "machines",
            Fields = [.. fields],
            Window = new() { Samples = Samples, Step = Step },
            Features = [.. Features ?? ["mean"]],
        };
        var reading = MonitorReading.Read(Encoding.UTF8.GetBytes($"[{monitor}]"));
        return reading.Monitors is [var read] ? new(dataset, read, devices) : throw new InvalidDataException(reading.Refused[0].ToString());
    }
}
