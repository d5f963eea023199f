using System.Text.Json;

namespace FlameEdge.Control.Profiles;

/// <summary>Describes a class of devices that are too small for an agent, and the messages they send. Immutable.</summary>
/// <remarks>
/// The file is <c>firmware-profiles/CLASS/profile.json</c> with <c>"kind": "sensor"</c>. The firmware publishes its topics, an agent's
/// <c>telemetry</c> collects them, and <c>flame-edge sensor simulate</c> simulates them.
/// </remarks>
internal sealed record SensorProfile
{
    /// <summary>The <see cref="Kind"/> of every profile of this type.</summary>
    public const string SensorKind = "sensor";

    /// <summary>Always <c>sensor</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>The class's name: <c>[a-z0-9-]{1,36}</c>, the same as its folder's.</summary>
    public required string Name { get; init; }

    /// <summary>A description of the hardware, with the source of its figures.</summary>
    public required string Hardware { get; init; }

    /// <summary>
    /// The processor core, such as <c>xtensa-lx6</c> or <c>cortex-m4</c>. This and the following figures describe programmable boards. They
    /// are null or 0 if unknown.
    /// </summary>
    public string? Processor { get; init; }

    /// <summary>Memory for data, in bytes.</summary>
    public long MemoryBytes { get; init; }

    /// <summary>Flash for program and settings, in bytes.</summary>
    public long FlashBytes { get; init; }

    /// <summary><c>mains</c>, <c>battery</c> or <c>solar</c>.</summary>
    public string? Power { get; init; }

    /// <summary>The largest MQTT packet that the sensor's client builds, in bytes.</summary>
    public int LargestPacketBytes { get; init; }

    /// <summary>The MQTT keep-alive interval: the idle time before the sensor pings the broker, in seconds.</summary>
    public int KeepAliveSeconds { get; init; }

    /// <summary>The topic, format and fields of the sensor's measurements.</summary>
    public required SensorTopic Telemetry { get; init; }

    /// <summary>
    /// The topic on which a person or a machine publishes the current class name as text. A label holds until the next one. Null if there
    /// are no labels.
    /// </summary>
    public string? LabelTopic { get; init; }

    /// <summary>The lists <c>telemetry</c> and <c>monitors</c> of an agent that watches such devices; null for none.</summary>
    public JsonElement? Settings { get; init; }

    /// <summary>Reads a profile.</summary>
    /// <exception cref="Diagnostics.TopologyException">
    /// The file is missing, is not JSON, describes an agent, lacks a key or has a value out of range. The message names the key and the
    /// range.
    /// </exception>
    public static SensorProfile Read(string path) =>
        ProfileFile.Read(path, SensorKind, ProfileJson.Default.SensorProfile, SensorProfileChecks.Of, "docs/sensor-profile.schema.json");
}

/// <summary>A topic a sensor publishes.</summary>
internal sealed record SensorTopic
{
    /// <summary>The placeholder for the device's name in a topic.</summary>
    public const string DevicePlace = "{device}";

    /// <summary>The placeholder for the field's name, if each field has its own topic.</summary>
    public const string FieldPlace = "{field}";

    /// <summary>The topic, with <see cref="DevicePlace"/> as one whole level.</summary>
    public required string Topic { get; init; }

    /// <summary>
    /// <c>json</c>: an object whose fields hold arrays of samples, or single values with <see cref="IntervalSeconds"/>; <c>csv</c>: a line
    /// per sample, without a head; <c>value</c>: a message per field, on a topic with <see cref="FieldPlace"/>.
    /// </summary>
    /// <remarks>With <see cref="IntervalSeconds"/>, the formats <c>influx</c> and <c>sparkplug</c> are also allowed.</remarks>
    public required string Format { get; init; }

    /// <summary>Seconds between two reports of single values; null for a device that sends samples at a rate.</summary>
    public double? IntervalSeconds { get; init; }

    /// <summary>Samples per second of every field; 0 with <see cref="IntervalSeconds"/>.</summary>
    public double SampleRateHz { get; init; }

    /// <summary>Samples in one message; 0 with <see cref="IntervalSeconds"/>.</summary>
    public int SamplesPerMessage { get; init; }

    /// <summary>MQTT quality of service: 0 or 1.</summary>
    public required int QualityOfService { get; init; }

    /// <summary>True if the broker keeps the last message of each topic.</summary>
    public bool IsRetained { get; init; }

    /// <summary>
    /// The field with the time of a message's first sample, in milliseconds since the sensor started. Null if the sensor sends no time.
    /// </summary>
    public string? TimeField { get; init; }

    /// <summary>The fields in order: JSON paths such as <c>vibration.x</c>, or the columns of a CSV line after the time.</summary>
    public required IReadOnlyList<SensorField> Fields { get; init; }
}

/// <summary>A field of a message.</summary>
/// <param name="Name">JSON path or column.</param>
/// <param name="Unit">Its unit, such as <c>m/s2</c>.</param>
internal sealed record SensorField(string Name, string Unit)
{
    /// <summary>
    /// The quantity that the simulator sends in this field, such as <c>power</c> or <c>humidity</c>, for a device with
    /// <see cref="SensorTopic.IntervalSeconds"/>. If null, it sends <see cref="Value"/>.
    /// </summary>
    public string? Shows { get; init; }

    /// <summary>The number of decimals of the simulated value.</summary>
    public int Decimals { get; init; }

    /// <summary>The change since the last report that makes the device report at once. Null if changes cause no report.</summary>
    public double? Change { get; init; }

    /// <summary>A value that does not change.</summary>
    public JsonElement? Value { get; init; }
}
