using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.FalseAlarms;
using FlameEdge.Live.Devices.Incidents;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.Questions;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The state of a watched device that the agent stores across restarts.</summary>
internal sealed record DeviceMemory
{
    /// <summary>The device's own name.</summary>
    public required string Name { get; init; }

    /// <summary>The device's topic level.</summary>
    [JsonIgnore]
    public string Level => OwnLevel ?? DeviceName.LevelOf(Name);

    /// <summary>The topic level if it does not follow from the name; otherwise null.</summary>
    public string? OwnLevel { get; init; }

    /// <summary>The name that people have given the device; null for none.</summary>
    public string? GivenName { get; init; }

    /// <summary>The name that the settings gave it, with which the texts of its alarms may begin; null for none.</summary>
    public string? DescribedName { get; init; }

    /// <inheritdoc cref="MonitorRules.Predecessor"/>
    public string? Predecessor { get; init; }

    /// <inheritdoc cref="Captions.DeviceCaptions.GivenPlace"/>
    public string? GivenPlace { get; init; }

    /// <inheritdoc cref="Captions.DeviceCaptions.GivenFields"/>
    public IReadOnlyDictionary<string, LiveField>? GivenFields { get; init; }

    /// <summary>The filters that its dataset was limited to; null without a limit.</summary>
    public IReadOnlyList<string>? Scope { get; init; }

    /// <summary>True if a filter has excluded the device. It is watched again from its next value on.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFreed { get; init; }

    /// <summary>The monitor's dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>False if the device has no retained messages because its monitor has ended.</summary>
    public bool IsPosted { get; init; } = true;

    /// <summary>True if the broker retains a discovery message for the device.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>The total time for which the device has been watched.</summary>
    public double WatchedSeconds { get; init; }

    /// <summary>How long the device had been silent, if that exceeded the limit.</summary>
    public double SilentSeconds { get; init; }

    /// <summary>The values that were missing.</summary>
    public SightMemory? Sight { get; init; }

    /// <summary>The device's usual intervals between messages.</summary>
    public SilenceMemory? Silence { get; init; }

    /// <inheritdoc cref="History.ReadingLag.Steady"/>
    public double? ClockBehind { get; init; }

    /// <summary>The device's usual behaviour.</summary>
    public UsualMemory? Usual { get; init; }

    /// <summary>
    /// The binary state of the daily checks. It is stored separately and less often; null leaves the stored state unchanged.
    /// </summary>
    [JsonIgnore]
    public byte[]? Checks { get; init; }

    /// <summary>Counts the answers, and how often the device has relearned because of an answer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Lessons { get; init; }

    /// <summary>The time until the usual behaviour is learned again, in seconds.</summary>
    public double? FitSeconds { get; init; }

    /// <summary>How unusual the device was.</summary>
    public UnusualMemory? Unusual { get; init; }

    /// <summary>Its bearing; null if nothing is known of it.</summary>
    public BearingMemory? Bearing { get; init; }

    /// <summary>Its false alarms; null for none.</summary>
    public FalseAlarmMemory? FalseAlarms { get; init; }

    /// <summary>The class that the device showed.</summary>
    public ClassMemory? Classes { get; init; }

    /// <summary>The retained alarm; null for none.</summary>
    public LiveAlarm? Alarm { get; init; }

    /// <summary>All causes of the alarm in full; null unless it has several.</summary>
    public LiveAlarm[]? Causes { get; init; }

    /// <summary>The incident; null for none, and in older states.</summary>
    public IncidentMemory? Incident { get; init; }

    /// <summary>The fixed limits that belong to the incident; null for none.</summary>
    public LimitMemory? IncidentLimit { get; init; }

    /// <summary>The mode in which these limits broke.</summary>
    public ModeMark? LimitMode { get; init; }

    /// <summary>The mode in which the cause for a class began.</summary>
    public ModeMark? ClassMode { get; init; }

    /// <summary>The mode in which the unusual behaviour began.</summary>
    public ModeMark? BehaviourMode { get; init; }

    /// <inheritdoc cref="LiveState.AcknowledgedBy"/>
    public string? AcknowledgedBy { get; init; }

    /// <inheritdoc cref="LiveState.Note"/>
    public LiveNote? Note { get; init; }

    /// <inheritdoc cref="StateWatch.Values"/>
    public IReadOnlyDictionary<string, string>? States { get; init; }

    /// <summary>The text of each state's fault; null for none.</summary>
    public IReadOnlyDictionary<string, string>? StateFaults { get; init; }

    /// <inheritdoc cref="LimitWatch.Commanded"/>
    public FieldLimit[]? Limits { get; init; }

    /// <summary>The text of each broken limit, by field; null for none.</summary>
    public IReadOnlyDictionary<string, string>? LimitFaults { get; init; }

    /// <inheritdoc cref="LevelAcceptance.Series"/>
    public UnusualSeries? Series { get; init; }

    /// <inheritdoc cref="LevelAcceptance.Last"/>
    public AcceptedLevel? Accepted { get; init; }

    /// <summary>
    /// When the first window of the alarm's cause arrived; null for an alarm that people cannot judge, and in older states.
    /// </summary>
    public DateTimeOffset? AlarmFrom { get; init; }

    /// <summary>When the last window of a resting cause arrived; otherwise null.</summary>
    public DateTimeOffset? AlarmTo { get; init; }

    /// <summary>The class that raised the alarm; null if the alarm has another cause.</summary>
    public string? AlarmClass { get; init; }

    /// <summary>The class that people have corrected and the device still shows; null for none.</summary>
    public string? CorrectedClass { get; init; }

    /// <summary>True if people have judged the cause of the alarm.</summary>
    public bool IsJudged { get; init; }

    /// <summary>The open question; null for none.</summary>
    public OpenQuestion? Question { get; init; }

    /// <summary>The last change that people were asked about; null for none.</summary>
    public AskedChange? Change { get; init; }

    /// <summary>When the device's last value arrived; null in older states.</summary>
    public DateTimeOffset? Heard { get; init; }

    /// <summary>When the device's present state began.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The end of the pause that people have set; null if there is none.</summary>
    public DateTimeOffset? Paused { get; init; }

    /// <summary>The remaining time of the pause, in seconds.</summary>
    public double? PausedSeconds { get; init; }

    /// <summary>The remaining pause after a start, even if the agent starts with an old date; null if none remains.</summary>
    public TimeSpan? PauseLeft(DateTimeOffset utc)
    {
        if (Paused is not { } until || until <= utc)
        {
            return null;
        }

        var most = PausedSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : until - Since;
        return until - utc < most ? until - utc : most;
    }

    /// <summary>A copy for a device whose retained messages are deleted.</summary>
    public DeviceMemory Unposted() =>
        this with
        {
            IsPosted = false,
            IsAnnounced = false,
            Alarm = null,
            Question = null,
            Incident = null,
            IncidentLimit = null,
            LimitMode = null,
            ClassMode = null,
            BehaviourMode = null,
        };

    /// <summary>A copy without the device's present state, which is out of date when an ended monitor starts again.</summary>
    public DeviceMemory WithoutPresent() =>
        this with
        {
            SilentSeconds = 0,
            Sight = null,
            Unusual = null,
            Classes = null,
            Change = null,
            Heard = null,
            States = null,
            StateFaults = null,
            LimitFaults = null,
        };
}

/// <summary>Source-generated JSON for the stored state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(DatasetMemory))]
[JsonSerializable(typeof(DeviceMemory))]
[JsonSerializable(typeof(byte[]))]
internal sealed partial class DeviceJson : JsonSerializerContext;
