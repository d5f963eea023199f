using System.Text.Json;

namespace FlameEdge.Control.Profiles;

/// <summary>
/// What a class of devices too small for an agent is and sends: <c>firmware-profiles/CLASS/profile.json</c> with <c>"kind": "sensor"</c>. Its topics are a contract:
/// the firmware publishes them, an agent's <c>telemetry</c> collects them, <c>flame-edge sensor simulate</c> plays them. Immutable.
/// </summary>
public sealed record SensorProfile
{
    /// <summary>The <see cref="Kind"/> of every profile of this type.</summary>
    public const string SensorKind = "sensor";

    /// <summary><c>sensor</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>The class's name: <c>[a-z0-9-]{1,36}</c>, the same as its folder's.</summary>
    public required string Name { get; init; }

    /// <summary>The hardware in words, with where its figures come from.</summary>
    public required string Hardware { get; init; }

    /// <summary>The processor core, such as <c>xtensa-lx6</c> or <c>cortex-m4</c>. This and the following figures are of boards that people program; null and 0 where they are not known.</summary>
    public string? Processor { get; init; }

    /// <summary>Memory for data, in bytes.</summary>
    public long MemoryBytes { get; init; }

    /// <summary>Flash for program and settings, in bytes.</summary>
    public long FlashBytes { get; init; }

    /// <summary><c>mains</c>, <c>battery</c> or <c>solar</c>.</summary>
    public string? Power { get; init; }

    /// <summary>The largest MQTT packet its client builds, in bytes.</summary>
    public int LargestPacketBytes { get; init; }

    /// <summary>Silence after which it pings the broker, in seconds.</summary>
    public int KeepAliveSeconds { get; init; }

    /// <summary>What it measures and how it sends it.</summary>
    public required SensorTopic Telemetry { get; init; }

    /// <summary>Where a person or a machine says what the telemetry shows: the class name as text, in force until the next; null where nobody says.</summary>
    public string? LabelTopic { get; init; }

    /// <summary>The lists <c>telemetry</c> and <c>monitors</c> of an agent that watches such devices; null for none.</summary>
    public JsonElement? Settings { get; init; }

    /// <summary>Reads a profile.</summary>
    /// <exception cref="Diagnostics.TopologyException">The file is missing, no JSON, of an agent, lacks a key or holds a value out of its range; the message names the key and the range.</exception>
    public static SensorProfile Read(string path) =>
        ProfileFile.Read(path, SensorKind, ProfileJson.Default.SensorProfile, SensorProfileChecks.Of, "docs/sensor-profile.schema.json");
}

/// <summary>A topic a sensor publishes.</summary>
public sealed record SensorTopic
{
    /// <summary>Stands in a topic for the device's name.</summary>
    public const string DevicePlace = "{device}";

    /// <summary>Stands in a topic for the field's name, where each field has a topic of its own.</summary>
    public const string FieldPlace = "{field}";

    /// <summary>The topic, with <see cref="DevicePlace"/> as one whole level.</summary>
    public required string Topic { get; init; }

    /// <summary><c>json</c>: an object whose fields hold arrays of samples, or single values with <see cref="IntervalSeconds"/>; <c>csv</c>: a line per sample, without a head; <c>value</c>: a message per field, on a topic with <see cref="FieldPlace"/>.</summary>
    /// <remarks>With <see cref="IntervalSeconds"/> also <c>influx</c> and <c>sparkplug</c>.</remarks>
    public required string Format { get; init; }

    /// <summary>Seconds between two reports of single values; null for a device that sends samples at a rate.</summary>
    public double? IntervalSeconds { get; init; }

    /// <summary>Samples per second of every field; 0 with <see cref="IntervalSeconds"/>.</summary>
    public double SampleRateHz { get; init; }

    /// <summary>Samples in one message; 0 with <see cref="IntervalSeconds"/>.</summary>
    public int SamplesPerMessage { get; init; }

    /// <summary>MQTT quality of service: 0 or 1.</summary>
    public required int QualityOfService { get; init; }

    /// <summary>True where the broker keeps the last message of each topic.</summary>
    public bool IsRetained { get; init; }

    /// <summary>Names the time of a message's first sample, in milliseconds since the sensor started; null where it sends none.</summary>
    public string? TimeField { get; init; }

    /// <summary>The fields in order: JSON paths such as <c>vibration.x</c>, or the columns of a CSV line behind the time.</summary>
    public required IReadOnlyList<SensorField> Fields { get; init; }
}

/// <summary>A field of a message.</summary>
/// <param name="Name">JSON path or column.</param>
/// <param name="Unit">Its unit, such as <c>m/s2</c>.</param>
public sealed record SensorField(string Name, string Unit)
{
    /// <summary>What the simulator shows there, such as <c>power</c> or <c>humidity</c>, for a device with <see cref="SensorTopic.IntervalSeconds"/>; null for <see cref="Value"/>.</summary>
    public string? Shows { get; init; }

    /// <summary>Decimals of what is shown.</summary>
    public int Decimals { get; init; }

    /// <summary>The device reports at once when what is shown has changed by so much since its last report; null if it does not.</summary>
    public double? Change { get; init; }

    /// <summary>A value that does not change.</summary>
    public JsonElement? Value { get; init; }
}
