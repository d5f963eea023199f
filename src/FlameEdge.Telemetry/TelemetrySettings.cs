using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Data.Samples;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Topology;

namespace FlameEdge.Models.Telemetry;

/// <summary>A dataset that an agent collects from sensors' messages: an item of the list <c>telemetry</c>.</summary>
public sealed class TelemetrySettings
{
    /// <summary>By default, a time is in milliseconds.</summary>
    internal const double DefaultTimeUnitSeconds = 0.001;

    private const int NamesOfDevice = 4;

    /// <summary>Name of the dataset in jobs: 1 to 36 of <c>a-z</c>, <c>0-9</c> and dashes.</summary>
    public string Name { get; set; } = string.Empty;

    /// <summary>
    /// Topics whose messages contain the fields. <c>+</c> matches one level, <c>#</c> the rest; FlameEdge's own topics are refused. Not
    /// needed if every field has a topic of its own.
    /// </summary>
    public string Filter { get; set; } = string.Empty;

    /// <summary>Topics that are not read although <c>filter</c> or <c>topics</c> match them: up to 4096 topics or filters.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<string>? Except { get; set; }

    /// <summary>
    /// Filters that limit the dataset to some of its topics, such as <c>["plant/hall-1/#"]</c>. Other devices are not watched, and keep
    /// their stored state. <c>flame-edge watch</c> writes its filters here.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<string>? Only { get; set; }

    /// <summary>Form of the messages: <c>json</c>, which also reads CBOR, <c>csv</c> with one sample a line,
    /// <c>influx</c> for Influx line protocol, <c>sparkplug</c> for Sparkplug B, <c>images</c> for one picture a message, or <c>wav</c>
    /// for one clip a message.</summary>
    public string Format { get; set; } = "json";

    /// <summary>
    /// The values to read: JSON paths such as <c>vibration.x</c>, names from <see cref="Columns"/>, or the names of Influx fields or
    /// Sparkplug metrics. Each field gives features of its own. With <c>images</c> and <c>wav</c>, it may name the JSON field that holds
    /// the file as base64.
    /// </summary>
    public List<string> Fields { get; set; } = [];

    /// <summary>
    /// Fields with yes and no, or with a few texts, such as <c>water_leak</c>. A monitor shows them, and its <c>alarm.when</c> raises
    /// alarms for them. Nothing learns from them. A dataset with only states needs no <c>fields</c> and no <c>window</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<string>? States { get; set; }

    /// <summary>
    /// Topics of fields that come in messages of their own, such as <c>{ "temperature": "home/+/temperature" }</c>. A row has the latest
    /// value of each.
    /// </summary>
    public Dictionary<string, string> Topics { get; set; } = [];

    /// <summary>True if the topics have several kinds of devices. The agent then logs no warning for a field that a device lacks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Mixed { get; set; }

    /// <summary>
    /// True if a message has only what has changed. One without the fields is then a sign of life, and their values hold.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool OnlyChanges { get; set; }

    /// <summary>
    /// All columns of a CSV line, in their order. With <c>wav</c>, the names of the channels; by default the first two are read.
    /// </summary>
    public List<string> Columns { get; set; } = [];

    /// <summary>
    /// The height and width that pictures are resized to: one number or two, at most 1024. Without it, a picture keeps its proportions,
    /// and is shrunk to at most 96 pixels a side.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonConverter(typeof(NumberOrListConverter))]
    public List<int>? Size { get; set; }

    /// <summary>The bits that pictures of 16 bits use, such as 10 or 12. By default all.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Bits { get; set; }

    /// <summary>
    /// Field with the time of a message's first sample: a number, or ISO 8601, which is UTC if it names no offset. With it, the agent
    /// notices gaps.
    /// </summary>
    public string? TimeField { get; set; }

    /// <summary>Unit of a time that is a number, in seconds. Until it is set, the size of a time since 1970 gives its unit.</summary>
    [JsonIgnore]
    public double TimeUnitSeconds
    {
        get => GivenTimeUnitSeconds ?? DefaultTimeUnitSeconds;
        set => GivenTimeUnitSeconds = value;
    }

    /// <summary>Unit of a time that is a number, in seconds. Without it, the unit of a time since 1970 follows from its size,
    /// and small numbers are milliseconds.</summary>
    [JsonInclude]
    [JsonPropertyName("timeUnitSeconds")]
    internal double? GivenTimeUnitSeconds { get; set; }

    /// <summary>Samples a second. Needed for <see cref="Bands"/>, and to notice gaps.</summary>
    public double? RateHz { get; set; }

    /// <summary>
    /// Level of the topic that names the device, counted from 0. Null unless <see cref="DeviceLevels"/> has exactly one level.
    /// </summary>
    [JsonIgnore]
    public int? DeviceLevel
    {
        get => DeviceLevels is [var only] ? only : null;
        set => DeviceLevels = value is { } level ? [level] : [];
    }

    /// <summary>Level of the topic that names the device, counted from 0: one number, or a list such as <c>[1, 2]</c>.
    /// Without it and <c>deviceField</c>, all messages are of one device.</summary>
    [JsonPropertyName("deviceLevel")]
    [JsonConverter(typeof(NumberOrListConverter))]
    public List<int> DeviceLevels { get; set; } = [];

    /// <summary>Field of the message that names the device: one path such as <c>id</c>, or a list.
    /// A name is the levels and then the fields, with a slash between them.</summary>
    [JsonPropertyName("deviceField")]
    [JsonConverter(typeof(TextOrListConverter))]
    public List<string> DeviceFields { get; set; } = [];

    /// <summary>
    /// Object of a JSON message whose members are devices, such as <c>ZbReceived</c>. All paths then begin in a member. A member without
    /// the <c>deviceField</c> is named by its key. <c>$</c> is the message itself. A member may be a list of readings.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DevicesIn { get; set; }

    /// <summary>
    /// List of a JSON message whose items are readings, such as <c>Messages</c>. Paths begin in an item, or else in the message.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ReadingsIn { get; set; }

    /// <summary>
    /// Key, tag or column that holds a reading's quality, such as <c>q</c>. A bad one makes all its values missing. With this key, numbers
    /// other than 192 to 255 are bad from the first message on.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? QualityField { get; set; }

    /// <summary>How fields and states are made of registers, hexadecimal text or packed samples, by their names.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, TelemetryDecoding>? Decode { get; set; }

    /// <summary>
    /// Makes one window of each burst, also if it comes in several messages. Samples beyond the window are not used, and a burst that is
    /// too short or lacks a part is dropped.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TelemetryBurst? Burst { get; set; }

    /// <summary>
    /// For sensors that send a spectrum in place of samples, what a bin holds: <c>amplitude</c>, <c>power</c> or <c>decibel</c>. The bins
    /// reach from 0 Hz to half of <c>rateHz</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Bins { get; set; }

    /// <summary>The unit of an accelerometer's samples: <c>g</c>, <c>mg</c> or <c>m/s2</c>. The feature <c>velocity</c> needs it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AccelerationUnit { get; set; }

    /// <summary>
    /// The two fields that hold the orders of a bearing's outer and inner race, such as <c>["bpfo", "bpfi"]</c>. An order is the number of
    /// strikes in one turn of the shaft. With them and the speed, an alarm names the damaged race.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<string>? BearingOrders { get; set; }

    /// <summary>How many samples make a row.</summary>
    public TelemetryWindow Window { get; set; } = new();

    /// <summary>
    /// Features of each field: some of <c>mean</c>, <c>std</c>, <c>min</c>, <c>max</c>, <c>rms</c>, <c>peakToPeak</c>, <c>kurtosis</c>,
    /// <c>spectrum</c> and <c>envelope</c>. The last two need windows of at least 32 samples. <c>velocity</c> is the RMS in mm/s from 10 to
    /// 1000 Hz, and needs <c>accelerationUnit</c>. <c>samples</c> alone gives a model the samples themselves.
    /// Clips get all features by default, and pictures get their texture.
    /// </summary>
    public List<string> Features
    {
        get => field ??= IsMedia ? [] : ["mean", "std", "rms", "peakToPeak", "kurtosis"];
        set;
    }

    /// <summary>
    /// Rising limits in Hz, such as <c>[10, 50, 200]</c>. Each pair of neighbours gives one more feature of each field: log10 of the power
    /// between them.
    /// </summary>
    public List<double> Bands { get; set; } = [];

    /// <summary>Names of the classes, in the model's order. Without a label one is enough, such as <c>["ok"]</c>: answers can add more.
    /// Without classes, the label's fields are measured values; without a label too, the dataset is only watched.</summary>
    public List<string> Classes { get; set; } = [];

    /// <summary>
    /// The source of a row's class, or the measured values to learn. Without it, jobs learn only from rows that people have labelled.
    /// </summary>
    public TelemetryLabel Label { get; set; } = new();

    /// <summary>Predict the label's value this far ahead, such as <c>15m</c>: at most 4096 windows. Only for measured values.</summary>
    public string? Ahead { get; set; }

    /// <summary>Ages of values of the label that are features too, such as <c>["15m", "1h"]</c>. Only for measured values.</summary>
    public List<string> Lags { get; set; } = [];

    /// <summary>
    /// For sensors that send only changes: how long a value stays valid for <c>ahead</c> and <c>lags</c>, such as <c>12h</c>.
    /// </summary>
    public string? Hold { get; set; }

    /// <summary>Fields that only rise, such as an energy meter's. Their increase per hour is used, and a fall is a missing value.</summary>
    public List<string> Counters { get; set; } = [];

    /// <summary>
    /// Up to three fields that set the machine's operating point, such as <c>["rpm", "load"]</c>. They need not be among the
    /// <c>fields</c>. A monitor compares each window with those of the same point, and these fields are never unusual themselves.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<string>? OperatingPoint { get; set; }

    /// <summary>Topics on which devices report <c>offline</c>, such as <c>+/status</c>. A monitor then raises its alarm at once.</summary>
    public string? OfflineTopic { get; set; }

    /// <summary>For devices whose reports do not fit <c>offlineTopic</c>: the message that means offline, by the device's name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dictionary<string, TelemetryOfflineRule>? OfflineWhen { get; set; }

    /// <summary>
    /// Topics whose last level names an alarm of a device, such as <c>te/device/+///a/+</c>. An empty message ends it. The state
    /// <c>alarms</c> lists the open ones, or is <c>none</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AlarmTopic { get; set; }

    /// <summary>
    /// <c>true</c> lets the agent send the command <c>Node Control/Rebirth</c> to a Sparkplug node whose birth it may have missed, at
    /// most once a minute.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Rebirth { get; set; }

    /// <summary>How many rows the agent keeps.</summary>
    public TelemetryReservoirSettings Reservoir { get; set; } = new();

    /// <summary>
    /// The maximum number of messages read per second. The messages of a whole minute may arrive at once. The agent drops and counts the
    /// others.
    /// </summary>
    public double MaximumRate { get; set; } = 1000;

    /// <summary>
    /// The maximum number of devices: 1 to 10000. By default 4096, or fewer if the agent has little memory, but at least 256. The agent
    /// drops the messages of further devices, and is then <c>alert</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? MaxDevices { get; set; }

    /// <summary>The maximum number of devices, with the default applied.</summary>
    internal int Places => MaxDevices ?? DeviceLimit.Default;

    /// <summary>How many topics or names are remembered. A device may have several, and others send on the same filter.</summary>
    internal int MostNames => Math.Max(DeviceLimit.Default, NamesOfDevice * Places);

    /// <summary>True if messages name their device; false if all are of one.</summary>
    internal bool HasDevices => DeviceLevels.Count > 0 || DeviceFields.Count > 0 || Format == "sparkplug";

    /// <summary>True if the hosting program writes the readings.</summary>
    internal bool IsFedByProgram => Filter == ProgramKeys.Topic;

    /// <summary>True if each message is a picture or a clip.</summary>
    internal bool IsMedia => Format is SampleFormats.Pictures or SampleFormats.Sound;

    /// <summary>How a picture or a clip becomes rows; null for other formats.</summary>
    internal MediaForm? Media =>
        Format switch
        {
            SampleFormats.Pictures => new PictureRows(Size is [var side] ? [side, side] : Size, Bits),
            SampleFormats.Sound => new ClipRows(
                new()
                {
                    Samples = Window.Samples ?? SampleFormats.UsualWindow,
                    Step = (int?)Window.Step,
                    Features = Features,
                },
                Columns.Count > 0 ? Columns : [SoundWindows.NameOf(0), SoundWindows.NameOf(1)],
                RateHz
            ),
            _ => null,
        };

    /// <summary>The fields that give features. A picture or a clip is one field.</summary>
    internal List<string> WatchedFields => Media is { } media ? [media.Noun] : Fields;

    /// <summary>True if the dataset has states and no measurements, and so makes no windows.</summary>
    internal bool HasOnlyStates => Fields.Count == 0 && States is { Count: > 0 };

    /// <summary>All that is read from a message: the <see cref="NumberFields"/>, and then the states.</summary>
    internal IEnumerable<string> ReadFields => NumberFields.Concat(States ?? []);

    /// <summary>True if a row holds the samples of a window: [fields, samples].</summary>
    internal bool IsRaw => Features is [WindowSpec.Raw];

    /// <summary>The samples of each field in a row; 0 if a row holds features.</summary>
    internal int RawSamples => IsRaw ? WindowBuffer.LengthsOf(this).Samples : 0;

    /// <summary>How messages become one window each; null if windows may span messages. A spectrum is always whole.</summary>
    internal TelemetryBurst? UsedBurst => Burst ?? (Bins is null ? null : new());

    /// <summary>True if readings bring their own time.</summary>
    internal bool HasTimes => TimeField is not null || Format is "influx" or "sparkplug";

    /// <summary>True if the labels are measured values, not classes.</summary>
    internal bool LearnsNumbers => Classes.Count == 0 && (Label.Field is not null || Label.Fields.Count > 0);

    /// <summary>The field with the name of a class; null if there is none.</summary>
    internal string? ClassField => LearnsNumbers ? null : Label.Field;

    /// <summary>The fields whose numbers are read: first those for features, then those for labels, rules and the monitor.</summary>
    internal IEnumerable<string> NumberFields =>
        WatchedFields
            .Concat(Label.Rules.Select(static rule => rule.Field))
            .Concat(LearnsNumbers ? Label.Fields.Append(Label.Field).OfType<string>() : [])
            .Concat(OperatingPoint ?? [])
            .Concat(BearingOrders ?? [])
            .Distinct();

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }

    /// <summary>A shallow copy with other classes.</summary>
    internal TelemetrySettings With(IEnumerable<string> classes)
    {
        var copy = (TelemetrySettings)MemberwiseClone();
        copy.Classes = [.. classes];
        return copy;
    }

    /// <summary>The settings whose features a monitor watches and stores.</summary>
    internal TelemetrySettings Watched() => WithFeatures(IsRaw ? RawFeatures.Watched(this) : Features);

    /// <summary>The settings whose features a live job learns from. They are among those of <see cref="Watched"/>.</summary>
    internal TelemetrySettings OfLiveJob() => WithFeatures(IsRaw ? RawFeatures.OfLiveJob(this) : Features);

    /// <summary>A shallow copy with another <see cref="MaxDevices"/>.</summary>
    internal TelemetrySettings WithMaxDevices(int? most)
    {
        var copy = (TelemetrySettings)MemberwiseClone();
        copy.MaxDevices = most;
        return copy;
    }

    private TelemetrySettings WithFeatures(List<string> features)
    {
        var copy = (TelemetrySettings)MemberwiseClone();
        copy.Features = features;
        return copy;
    }
}

/// <summary>How many samples make a row. Write <c>samples</c> or <c>seconds</c>.</summary>
public sealed class TelemetryWindow
{
    /// <summary>Number of samples: 1 to 65536.</summary>
    public int? Samples { get; set; }

    /// <summary>Length of a window in seconds. Without <c>rateHz</c>, a window has any number of samples, weighted by time.</summary>
    public double? Seconds { get; set; }

    /// <summary>
    /// The distance from the start of one window to the start of the next, in the window's unit. By default windows do not overlap.
    /// </summary>
    public double? Step { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}

/// <summary>
/// The source of a row's class: write <c>topic</c>, <c>field</c> or <c>rules</c>. Without <c>classes</c>, the measured value to learn:
/// write <c>field</c> or <c>fields</c>.
/// </summary>
public sealed class TelemetryLabel
{
    /// <summary>Topics whose messages are class names. A name applies until the next one arrives.</summary>
    public string? Topic { get; set; }

    /// <summary>
    /// Field of the sensors' own messages with the class name. Without <c>classes</c>, the field whose mean over the window is learned.
    /// </summary>
    public string? Field { get; set; }

    /// <summary>Several fields with measured values, at most 8, in place of <see cref="Field"/>.</summary>
    public List<string> Fields { get; set; } = [];

    /// <summary>Unit of the measured value, such as <c>kW</c>: at most 16 characters.</summary>
    public string? Unit { get; set; }

    /// <summary>Units of <see cref="Fields"/>, in their order.</summary>
    public List<string> Units { get; set; } = [];

    /// <summary>The value that corresponds to a model output of 0. By default, jobs use the mean of all devices' rows.</summary>
    public double? Mean { get; set; }

    /// <summary>The change of the value that corresponds to a change of 1 in the model's output. Needed with <see cref="Mean"/>.</summary>
    public double? Deviation { get; set; }

    /// <summary>Rules that compare the mean of a field with a limit. The first rule that holds gives the class.</summary>
    public List<TelemetryRule> Rules { get; set; } = [];

    /// <summary>Class of rows that have none. Without it, the agent drops such rows. Alone, it keeps all windows.</summary>
    public string? Otherwise { get; set; }

    /// <summary>True if a topic, a field or a rule supplies labels.</summary>
    internal bool IsGiven => Topic is not null || Field is not null || Fields.Count > 0 || Rules.Count > 0 || Otherwise is not null;

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}

/// <summary>A rule that assigns a class by the mean of a field over the window.</summary>
public sealed class TelemetryRule
{
    /// <summary>The field or column. It need not be among the <c>fields</c>.</summary>
    public string Field { get; set; } = string.Empty;

    /// <summary>The rule holds above this value.</summary>
    public double? Above { get; set; }

    /// <summary>The rule holds below this value.</summary>
    public double? Below { get; set; }

    /// <summary>The class if the rule holds.</summary>
    public string Class { get; set; } = string.Empty;

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}

/// <summary>How many rows the agent keeps. It chooses them at random, and keeps up to 200 of each class.</summary>
public sealed class TelemetryReservoirSettings
{
    /// <summary>The maximum number of rows: 1 to 100000, and at most 64 MB. For raw samples, the default shrinks to fit.</summary>
    public int Capacity { get; set; } = 2000;

    /// <summary><c>true</c> gives each class the same share of the rows.</summary>
    public bool Balanced { get; set; }

    /// <summary>The minimum number of rows. A job waits until the dataset has them.</summary>
    public int Least { get; set; } = 1;

    /// <summary>Seed for choosing the rows that stay.</summary>
    public ulong Seed { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
