using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>What an agent must not forget of a device that it watches.</summary>
internal sealed record DeviceMemory
{
    /// <summary>The device's own name.</summary>
    public required string Name { get; init; }

    /// <summary>Its name as a topic's level.</summary>
    [JsonIgnore]
    public string Level => DeviceName.LevelOf(Name);

    /// <summary>The monitor's dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>False where nothing of it stands at the broker: its monitor has ended.</summary>
    public bool IsPosted { get; init; } = true;

    /// <summary>True where it stands announced at the broker.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>How long it has been watched in all.</summary>
    public double WatchedSeconds { get; init; }

    /// <summary>How long it had been silent.</summary>
    public double SilentSeconds { get; init; }

    /// <summary>Its habit of sending.</summary>
    public SilenceMemory? Silence { get; init; }

    /// <summary>What is usual for it.</summary>
    public UsualMemory? Usual { get; init; }

    /// <summary>The alarm that stands at the broker; null for none.</summary>
    public LiveAlarm? Alarm { get; init; }

    /// <summary>The class that raised it; null for another reason.</summary>
    public string? AlarmClass { get; init; }

    /// <summary>The class that people have corrected and the device still shows; null for none.</summary>
    public string? CorrectedClass { get; init; }

    /// <summary>True where people have judged what led to the alarm.</summary>
    public bool IsJudged { get; init; }

    /// <summary>What people are asked about it; null for nothing.</summary>
    public OpenQuestion? Question { get; init; }

    /// <summary>Since when it shows what it shows.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>Until when people have paused it; null where they have not.</summary>
    public DateTimeOffset? Paused { get; init; }
}

/// <summary>JSON of what is kept, generated ahead of time.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(DeviceMemory))]
internal sealed partial class DeviceJson : JsonSerializerContext;
