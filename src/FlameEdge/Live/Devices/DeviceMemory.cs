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
    public string Level => OwnLevel ?? DeviceName.LevelOf(Name);

    /// <summary>Its level, if that does not follow from the name; else null.</summary>
    public string? OwnLevel { get; init; }

    /// <summary>The monitor's dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>False where nothing of it stands at the broker: its monitor has ended.</summary>
    public bool IsPosted { get; init; } = true;

    /// <summary>True where it stands announced at the broker.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>How long it has been watched in all.</summary>
    public double WatchedSeconds { get; init; }

    /// <summary>How long it had been silent, if that had passed the limit. Released agents read this.</summary>
    public double SilentSeconds { get; init; }

    /// <summary>Which of its values had not come.</summary>
    public SightMemory? Sight { get; init; }

    /// <summary>Its habit of sending.</summary>
    public SilenceMemory? Silence { get; init; }

    /// <summary>What is usual for it.</summary>
    public UsualMemory? Usual { get; init; }

    /// <summary>The binary state of its daily checks. It is stored apart and more rarely: null leaves the stored one as it is.</summary>
    [JsonIgnore]
    public byte[]? Checks { get; init; }

    /// <summary>Counts the answers, and the times that it has learned anew because of one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Lessons { get; init; }

    /// <summary>The time until that is learned anew, in seconds.</summary>
    public double? FitSeconds { get; init; }

    /// <summary>How unusual it was.</summary>
    public UnusualMemory? Unusual { get; init; }

    /// <summary>Which class it showed.</summary>
    public ClassMemory? Classes { get; init; }

    /// <summary>The alarm that stands at the broker; null for none.</summary>
    public LiveAlarm? Alarm { get; init; }

    /// <summary>When the first window of its cause came; null for an alarm that people cannot judge, and in older states.</summary>
    public DateTimeOffset? AlarmFrom { get; init; }

    /// <summary>The class that raised it; null for another reason.</summary>
    public string? AlarmClass { get; init; }

    /// <summary>The class that people have corrected and the device still shows; null for none.</summary>
    public string? CorrectedClass { get; init; }

    /// <summary>True where people have judged what led to the alarm.</summary>
    public bool IsJudged { get; init; }

    /// <summary>What people are asked about it; null for nothing.</summary>
    public OpenQuestion? Question { get; init; }

    /// <summary>The last change that people were asked about; null for none.</summary>
    public AskedChange? Change { get; init; }

    /// <summary>When its last value came; null in older states.</summary>
    public DateTimeOffset? Heard { get; init; }

    /// <summary>Since when it shows what it shows.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>Until when people have paused it; null where they have not.</summary>
    public DateTimeOffset? Paused { get; init; }

    /// <summary>What was left of that pause, in seconds.</summary>
    public double? PausedSeconds { get; init; }

    /// <summary>What is left of the pause after a start, even one with an old date; null for nothing.</summary>
    public TimeSpan? PauseLeft(DateTimeOffset utc)
    {
        if (Paused is not { } until || until <= utc)
        {
            return null;
        }

        var most = PausedSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : until - Since;
        return until - utc < most ? until - utc : most;
    }

    /// <summary>The same without what the device was doing. That is out of date when a monitor that had ended begins again.</summary>
    public DeviceMemory WithoutPresent() =>
        this with
        {
            SilentSeconds = 0,
            Sight = null,
            Unusual = null,
            Classes = null,
            Change = null,
            Heard = null,
        };
}

/// <summary>JSON of what is kept, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(DeviceMemory))]
[JsonSerializable(typeof(byte[]))]
internal sealed partial class DeviceJson : JsonSerializerContext;
