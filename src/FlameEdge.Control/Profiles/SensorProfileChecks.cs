using System.Text;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;
using static FlameEdge.Control.Profiles.FirmwareProfileChecks;

namespace FlameEdge.Control.Profiles;

/// <summary>Checks the values of a sensor profile. docs/sensor-profile.schema.json has the same rules.</summary>
internal static class SensorProfileChecks
{
    private static readonly string[] s_powers = ["mains", "battery", "solar"];
    private static readonly string[] s_formats = ["json", "csv", "value", "influx", "sparkplug"];

    /// <summary>One sentence for each problem.</summary>
    public static IEnumerable<string> Of(SensorProfile profile)
    {
        var telemetry = profile.Telemetry;
        string?[] found =
        [
            SafeName.IsSafe(profile.Name)
                ? null
                : $"name is '{profile.Name}', but must be 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes",
            profile.Hardware.Length > 0 ? null : "hardware is empty; describe it, with the source of its figures",
            profile.Processor is not "" ? null : "processor is empty; name the core, or leave it out",
            Known("memoryBytes", profile.MemoryBytes, 4L << 10, 1L << 30),
            Known("flashBytes", profile.FlashBytes, 16L << 10, 1L << 32),
            profile.Power is { } power ? OneOf("power", power, s_powers) : null,
            Known("largestPacketBytes", profile.LargestPacketBytes, 128, 1 << 20),
            Known("keepAliveSeconds", profile.KeepAliveSeconds, 5, 65535),
            Topic("telemetry.topic", telemetry.Topic),
            profile.LabelTopic is { } label ? Topic("labelTopic", label) : null,
            OneOf("telemetry.format", telemetry.Format, s_formats),
            .. telemetry.IntervalSeconds is { } interval ? Reports(telemetry, interval) : Samples(telemetry),
            Within("telemetry.qualityOfService", telemetry.QualityOfService, 0, 1),
            telemetry.Fields.Count is > 0 and <= 64 ? null : $"telemetry.fields has {telemetry.Fields.Count}, but must have 1 to 64",
            telemetry.Fields.FirstOrDefault(field => field.Name.Length == 0 || field.Unit.Length == 0) is { } blank
                ? $"telemetry.fields has '{blank.Name}' in '{blank.Unit}', but must have a name and a unit"
                : null,
            profile.Settings is { } settings ? Settings(settings) : null,
        ];
        return found.OfType<string>();
    }

    private static IEnumerable<string?> Samples(SensorTopic telemetry) =>
        [
            telemetry.SampleRateHz is >= 0.001 and <= 100_000
                ? null
                : $"telemetry.sampleRateHz is {telemetry.SampleRateHz}, but must be from 0.001 to 100000",
            Within("telemetry.samplesPerMessage", telemetry.SamplesPerMessage, 1, 4096),
            telemetry.Format is "value" or "influx" or "sparkplug"
                ? $"telemetry.format is '{telemetry.Format}', which needs intervalSeconds in place of sampleRateHz and samplesPerMessage"
                : null,
        ];

    private static IEnumerable<string?> Reports(SensorTopic telemetry, double interval) =>
        [
            interval is >= 1 and <= 86_400 ? null : $"telemetry.intervalSeconds is {interval}, but must be from 1 to 86400",
            telemetry.SampleRateHz == 0 && telemetry.SamplesPerMessage == 0 && telemetry.TimeField is null
                ? null
                : "telemetry has intervalSeconds; leave out sampleRateHz, samplesPerMessage and timeField",
            telemetry.Format != "csv"
                ? null
                : "telemetry.format is 'csv', but with intervalSeconds it must be json, value, influx or sparkplug",
            telemetry.Format != "sparkplug" || telemetry.Topic.Split('/') is ["spBv1.0", _, "NDATA", SensorTopic.DevicePlace]
                ? null
                : $"telemetry.topic is '{telemetry.Topic}', but with the format sparkplug it must be spBv1.0/GROUP/NDATA/{{device}}",
            telemetry.Topic.Contains(SensorTopic.FieldPlace, StringComparison.Ordinal) == (telemetry.Format == "value")
                ? null
                : $"telemetry.topic is '{telemetry.Topic}', but must have {SensorTopic.FieldPlace} where the format is 'value', and only there",
            telemetry.Fields.FirstOrDefault(static field => (field.Shows is null) == (field.Value is null)) is { } odd
                ? $"telemetry.fields has '{odd.Name}', but with intervalSeconds it must have either 'shows' or 'value'"
                : null,
            telemetry.Fields.FirstOrDefault(static field => field.Shows is { } shown && !ReportingSensor.Quantities.Contains(shown))
                is { } unknown
                ? $"telemetry.fields shows '{unknown.Shows}', but must show one of {string.Join(", ", ReportingSensor.Quantities)}"
                : null,
            telemetry.Fields.FirstOrDefault(static field => field.Change is { } change && !(change > 0 && ReportingSensor.IsNumber(field)))
                is { } changing
                ? $"telemetry.fields has '{changing.Name}' with a change, which must be above 0, in a field that shows a number"
                : null,
            telemetry.Fields.FirstOrDefault(static field => field.Decimals is < 0 or > 9) is { } precise
                ? $"telemetry.fields has '{precise.Name}' with {precise.Decimals} decimals, but must have 0 to 9"
                : null,
        ];

    private static string? Settings(JsonElement settings)
    {
        if (settings.ValueKind != JsonValueKind.Object || !settings.TryGetProperty("telemetry", out var list))
        {
            return "settings must be an object with the list telemetry";
        }

        var refused = TelemetryReading.Read(Encoding.UTF8.GetBytes(list.GetRawText())).Refused;
        return refused is [var first, ..] ? $"settings.{first.Text}" : null;
    }

    private static string? Known(string key, long value, long least, long most) => value == 0 ? null : Within(key, value, least, most);

    private static string? Topic(string key, string topic) =>
        topic.Split('/').Count(level => level == SensorTopic.DevicePlace) == 1
        && !topic.Contains('+', StringComparison.Ordinal)
        && !topic.Contains('#', StringComparison.Ordinal)
            ? null
            : $"{key} is '{topic}', but must have {SensorTopic.DevicePlace} as one of its levels and no wildcard";
}
