using System.Globalization;
using System.Text;
using System.Text.Json;
using FlameEdge.Models;

namespace FlameEdge.Control.Profiles;

/// <summary>Simulates a plug or a room sensor at a refrigerator. It reports single values every few minutes.</summary>
internal sealed class ReportingSensor(
    SensorTopic telemetry,
    string device,
    PortableRandom random,
    IReadOnlyList<string> states,
    double dwellSeconds
)
{
    /// <summary>The state of a refrigerator whose door stays open.</summary>
    public const string DoorOpen = "door-open";

    // The start date is arbitrary, but it must be the same in each run.
    private static readonly DateTime s_begin = new(2026, 1, 5, 0, 0, 0, DateTimeKind.Unspecified);

    private static readonly Dictionary<string, Func<Refrigerator, double>> s_numbers = new(StringComparer.Ordinal)
    {
        ["power"] = static refrigerator => refrigerator.Watts,
        ["apparentPower"] = static refrigerator => refrigerator.VoltAmperes,
        ["reactivePower"] = static refrigerator =>
            Math.Sqrt((refrigerator.VoltAmperes * refrigerator.VoltAmperes) - (refrigerator.Watts * refrigerator.Watts)),
        ["powerFactor"] = static refrigerator => refrigerator.PowerFactor,
        ["voltage"] = static refrigerator => refrigerator.Volts,
        ["current"] = static refrigerator => refrigerator.VoltAmperes / refrigerator.Volts,
        ["frequency"] = static refrigerator => refrigerator.Hertz,
        ["energy"] = static refrigerator => refrigerator.WattHours,
        ["energyToday"] = static refrigerator => refrigerator.WattHoursToday,
        ["plugTemperature"] = static refrigerator => refrigerator.PlugCelsius,
        ["temperature"] = static refrigerator => refrigerator.Celsius,
        ["humidity"] = static refrigerator => refrigerator.Humidity,
        ["pressure"] = static refrigerator => refrigerator.Hectopascals,
        ["linkQuality"] = static refrigerator => refrigerator.LinkQuality,
    };

    private readonly Refrigerator _refrigerator = new(random);
    private readonly ReportTimes _times = new(telemetry);
    private readonly SparkplugReports _sparkplug = new();
    private double _seconds;
    private double _changeAt;
    private string _state = states[0];

    /// <summary>The quantities that a field can show.</summary>
    public static IReadOnlyList<string> Quantities { get; } =
    [.. s_numbers.Keys, "localTime", "minute", "energyByMinute", "utcTime", "device"];

    /// <inheritdoc cref="ReportTimes.StepSeconds"/>
    public double StepSeconds => _times.StepSeconds;

    /// <summary>Whether a field shows a measured number.</summary>
    public static bool IsNumber(SensorField field) => field.Shows is { } quantity && s_numbers.ContainsKey(quantity);

    /// <summary>The messages of the next step; none if the device has nothing to report.</summary>
    public IReadOnlyList<SensorMessage> Next()
    {
        if (_seconds >= _changeAt)
        {
            _state = states[random.Below(states.Count)];
            _changeAt = _seconds + dwellSeconds;
        }

        _seconds += StepSeconds;
        _refrigerator.Advance(StepSeconds, _state == DoorOpen);
        // The profile's checks ensure that a field with a change shows a quantity.
        return _times.IsDue(field => InUnit(s_numbers[field.Shows!](_refrigerator), field.Unit)) ? Report() : [];
    }

    private List<SensorMessage> Report()
    {
        var fields = telemetry.Fields.Select(field => (field.Name, Text: TextOf(field))).ToList();
        var topic = telemetry.Topic.Replace(SensorTopic.DevicePlace, device, StringComparison.Ordinal);
        var milliseconds = (long)(s_begin.AddSeconds(_seconds) - DateTime.UnixEpoch).TotalMilliseconds;
        return telemetry.Format switch
        {
            "value" => [.. fields.Select(field => MessageOf(field.Name, field.Text.Trim('"')))],
            "influx" => [MessageOf(string.Empty, InfluxReport.Of(topic, device, milliseconds, fields))],
            "sparkplug" => [_sparkplug.Next(topic, milliseconds, fields.Select(static field => (field.Name, NumberOf(field.Text))))],
            _ => [MessageOf(string.Empty, SensorSimulator.Object([.. fields.Select(static field => (field.Name.Split('.'), field.Text))]))],
        };
    }

    private static double NumberOf(string text) =>
        double.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;

    private SensorMessage MessageOf(string field, string text) =>
        new(
            telemetry
                .Topic.Replace(SensorTopic.DevicePlace, device, StringComparison.Ordinal)
                .Replace(SensorTopic.FieldPlace, field, StringComparison.Ordinal),
            Encoding.UTF8.GetBytes(text),
            telemetry.IsRetained
        );

    // The field's value as JSON.
    private string TextOf(SensorField field) =>
        field.Shows switch
        {
            null => field.Value!.Value.GetRawText(), // The profile's checks ensure that a field without a quantity has a value.
            "localTime" => $"\"{s_begin.AddSeconds(_seconds):yyyy-MM-ddTHH:mm:ss}\"",
            "utcTime" => $"\"{s_begin.AddSeconds(_seconds):yyyy-MM-ddTHH:mm:ss.fffffff}Z\"",
            "device" => $"\"{JsonEncodedText.Encode(device)}\"",
            "minute" => ((long)(s_begin.AddSeconds(_seconds) - DateTime.UnixEpoch).TotalMinutes * 60).ToString(
                CultureInfo.InvariantCulture
            ),
            "energyByMinute" => $"[{string.Join(',', Enumerable.Repeat(Text(_refrigerator.Watts * 1000 / 60, field.Decimals), 3))}]",
            var quantity => Text(InUnit(s_numbers[quantity](_refrigerator), field.Unit), field.Decimals),
        };

    private static double InUnit(double value, string unit) =>
        unit switch
        {
            "kWh" => value / 1000,
            "Wmin" => value * 60,
            "°F" => (value * 1.8) + 32,
            _ => value,
        };

    private static string Text(double value, int decimals) => value.ToString($"F{decimals}", CultureInfo.InvariantCulture);
}
