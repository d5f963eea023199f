using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Live;

/// <summary>The current state of a device. The agent publishes it at each change, and every minute.</summary>
public sealed record LiveState
{
    /// <summary>Name of the device; <c>all</c> for all devices of a dataset.</summary>
    public required string Device { get; init; }

    /// <summary>Where the device is. Missing if that is not known.</summary>
    public string? Place { get; init; }

    /// <summary>Names and units of the fields in <c>values</c> and <c>states</c>, by field. Missing without any.</summary>
    public IReadOnlyDictionary<string, LiveField>? Shown { get; init; }

    /// <summary>What people have entered about its bearing, which may be nothing. Missing if the dataset has no vibration.</summary>
    public LiveBearing? Bearing { get; init; }

    /// <summary>A new device that may be sending in place of this silent one. Missing without one.</summary>
    public string? Successor { get; init; }

    /// <summary>Class that the model names. Missing while the model is not sure.</summary>
    public string? Class { get; init; }

    /// <summary>How sure the model is, from 0 to 1.</summary>
    public double? Confidence { get; init; }

    /// <summary>The agent whose model has named the class. Missing if it is the device's own.</summary>
    public string? From { get; init; }

    /// <summary>How unusual the last window was; 1 is the limit for an alarm. Missing on the first day.</summary>
    public double? Unusual { get; init; }

    /// <summary>Measured values by name, such as <c>power</c>, if a model predicts them.</summary>
    public IReadOnlyDictionary<string, LiveNumber>? Numbers { get; init; }

    /// <summary>
    /// When the agent expects to have learned what is usual for the device. In the past if that is overdue; missing once it is learned.
    /// </summary>
    public DateTimeOffset? LearningUntil { get; init; }

    /// <summary>Arrival time of the sensor's last value before this message.</summary>
    public DateTimeOffset? Heard { get; init; }

    /// <summary><c>true</c> if the agent uses a broker cluster, which keeps no requests for the agent. Missing otherwise.</summary>
    public bool? Cluster { get; init; }

    /// <summary>Always <c>true</c>: answers and commands may name their sender with <c>by</c>.</summary>
    public bool? TakesNames { get; init; }

    /// <summary>At most eight values of the last window, the most unusual first. Missing if metered, or without <c>history</c>.</summary>
    public IReadOnlyDictionary<string, double>? Values { get; init; }

    /// <summary>The last value of each of the dataset's <c>states</c>. Missing if metered, or without <c>history</c>.</summary>
    public IReadOnlyDictionary<string, string>? States { get; init; }

    /// <summary>The fixed limits that apply to the device, such as <c>oil above 80</c>. Missing without any.</summary>
    public IReadOnlyList<string>? Limits { get; init; }

    /// <summary>The same limits as numbers. Missing without any.</summary>
    public IReadOnlyList<LiveLimit>? Bounds { get; init; }

    /// <summary>Fields and states that are not checked at present, because they have no value. Missing if all are checked.</summary>
    public IReadOnlyList<string>? Unchecked { get; init; }

    /// <summary>
    /// Why the last alarm since the agent's start has ended. Missing if the device was found normal, and during an alarm.
    /// </summary>
    public LiveAlarmEnd? Ended { get; init; }

    /// <summary><c>true</c> if the device sends no values.</summary>
    public bool Silent { get; init; }

    /// <summary><c>true</c> while there is an alarm.</summary>
    public bool Alarm { get; init; }

    /// <summary><c>true</c> if the alarm of the device <c>all</c> replaces this device's alarm. Missing otherwise.</summary>
    public bool? Covered { get; init; }

    /// <summary>When a person acknowledged the alarm. Missing until then, and without an alarm.</summary>
    public DateTimeOffset? Acknowledged { get; init; }

    /// <summary>The name that came with the acknowledgement. Missing without one.</summary>
    public string? AcknowledgedBy { get; init; }

    /// <summary>The device's incident. It stays for an hour after it has closed. Missing without one, and for <c>all</c>.</summary>
    public LiveIncident? Incident { get; init; }

    /// <summary>The last note. Missing without one.</summary>
    public LiveNote? Note { get; init; }

    /// <summary>The alarm in words, with all its causes.</summary>
    public string Text { get; init; } = string.Empty;

    /// <summary>The same causes in parts, the most important first. Missing without an alarm.</summary>
    public IReadOnlyList<LiveCause>? Causes { get; init; }

    /// <summary>Identifier of the open question. Missing without one.</summary>
    public string? Question { get; init; }

    /// <summary>The last answer that the agent has kept since its start.</summary>
    public LiveAnswer? Answer { get; init; }

    /// <summary>Time at which this state began.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>End of a pause that people have set.</summary>
    public DateTimeOffset? Paused { get; init; }

    /// <summary>Time of this message.</summary>
    public DateTimeOffset Time { get; init; }
}

/// <summary>Confirms an answer.</summary>
/// <param name="Class">The answer: a class, <c>usual</c> or <c>unusual</c>.</param>
/// <param name="Rows">Number of windows that the answer applies to. For a class these are the rows to learn from, at most 200.</param>
/// <param name="Time">When the agent stored the answer.</param>
public sealed record LiveAnswer(string Class, int Rows, DateTimeOffset Time)
{
    /// <summary>Beginning of the period that the answer covers.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>End of the period that the answer covers.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>The class of the preceding period, if the answer had <c>before</c>.</summary>
    public string? Before { get; init; }

    /// <summary>Number of rows that were stored for the class in <c>before</c>.</summary>
    public int? BeforeRows { get; init; }

    /// <summary>
    /// A warning, such as <c>did you mean 'bearing'?</c>, if the answer has added a class that resembles another one. Also says if its
    /// rows lack the raw samples that the dataset collects.
    /// </summary>
    public string? Hint { get; init; }

    /// <summary><c>true</c> if <c>undo</c> has taken the answer back. Missing otherwise.</summary>
    public bool? Undone { get; init; }
}

/// <summary>A measured value beside what a model predicts.</summary>
public sealed record LiveNumber
{
    /// <summary>Unit of the value, the expected value and the forecast.</summary>
    public string? Unit { get; init; }

    /// <summary>Mean of the last window. Missing if the device does not send it.</summary>
    public double? Value { get; init; }

    /// <summary>What the model predicts for the last window. Missing until the agent has the older values that the model needs.</summary>
    public double? Expected { get; init; }

    /// <summary>The value that a model with <c>ahead</c> predicts for the time <c>ahead</c> after the last window.</summary>
    public double? Forecast { get; init; }
}

/// <summary>Why a device needs attention.</summary>
/// <param name="Text">The alarm in words, with the device.</param>
/// <param name="Severity"><c>major</c> or <c>warning</c>.</param>
/// <param name="Time">When the alarm began.</param>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
/// <param name="Because">The values that led to it.</param>
public sealed record LiveAlarm(string Text, string Severity, DateTimeOffset Time, string Kind, IReadOnlyList<LiveReason> Because)
{
    /// <summary>The kinds of alarm, the most important first. An alarm shows its most important cause.</summary>
    public static readonly IReadOnlyList<string> Kinds = ["state", "limit", "silent", "class", "unusual", "test"];

    /// <summary>Identifier of its first cause that is a class or unusual behaviour. An answer can refer to it.</summary>
    public string? Id { get; init; }

    /// <summary>Identifier of the incident in the device's state. Missing for a test, and for an alarm of all devices.</summary>
    public string? IncidentId { get; init; }

    /// <summary>The damaged race of a bearing: <c>outer</c> or <c>inner</c>. Missing if the vibration shows none.</summary>
    public string? Race { get; init; }

    /// <summary>Classes that are valid answers to this alarm.</summary>
    public IReadOnlyList<string>? Classes { get; init; }

    /// <summary>When a further check, field or device last joined the alarm. Missing if none has.</summary>
    public DateTimeOffset? Renewed { get; init; }

    /// <summary>When a person acknowledged the alarm. Missing until then, and again once a further cause joins.</summary>
    public DateTimeOffset? Acknowledged { get; init; }

    /// <summary>In a test alarm, the checks that have learned enough to raise an alarm.</summary>
    public IReadOnlyList<string>? Checks { get; init; }

    /// <summary>The device's other causes of an alarm, without their values. Missing if it has none.</summary>
    public IReadOnlyList<LiveAlarm>? Others { get; init; }

    /// <summary>This cause, and then the others.</summary>
    internal IEnumerable<LiveAlarm> Causes => (Others ?? []).OfType<LiveAlarm>().Prepend(this);

    /// <summary>The parts of <see cref="Text"/>; null if it was stored or shortened.</summary>
    internal CauseText? Parts { get; init; }

    internal static LiveAlarm Of(CauseKind kind, string name, CauseText text, string severity, DateTimeOffset time) =>
        new LiveAlarm(string.Empty, severity, time, Kinds[(int)kind], []).With(name, text);

    /// <summary>A copy with another text.</summary>
    /// <param name="name">The device's name in messages.</param>
    internal LiveAlarm With(string name, CauseText text) => this with { Text = $"{name}: {text}", Parts = text };

    /// <summary>A copy whose text is cut, or joined with another one.</summary>
    internal LiveAlarm WithPlain(string? text) => text == Text ? this : this with { Text = text ?? string.Empty, Parts = null };

    /// <summary>A copy with the times that its message has. Stored notifications compare these.</summary>
    internal LiveAlarm InSeconds() =>
        this with
        {
            Time = UtcSeconds.Cut(Time),
            Renewed = Renewed is { } renewed ? UtcSeconds.Cut(renewed) : null,
            Acknowledged = Acknowledged is { } acknowledged ? UtcSeconds.Cut(acknowledged) : null,
            Others = Others?.Select(static other => other.InSeconds()).ToList(),
        };

    internal bool Is(CauseKind kind) => Kind == Kinds[(int)kind];

    /// <summary>The time of the last acknowledgement, if each of the causes has one; otherwise null.</summary>
    internal static DateTimeOffset? AcknowledgementOf(IReadOnlyCollection<LiveAlarm> causes) =>
        causes.All(static cause => cause.Acknowledged is not null) ? causes.Max(static cause => cause.Acknowledged) : null;

    /// <summary>The parts of the text, without this name of its device.</summary>
    internal CauseText TextOf(string name) => Parts ?? CauseText.Split(this, name);
}

/// <summary>A value that led to an alarm or a question.</summary>
/// <param name="Value">Name of the value, such as <c>vibration.x std</c>.</param>
/// <param name="Is">The value.</param>
/// <param name="Usual">The range that is usual for its check at present: lowest and highest.</param>
public sealed record LiveReason(string Value, double? Is, IReadOnlyList<double> Usual)
{
    /// <summary>
    /// The check that found the value, such as <c>range</c>, <c>relation</c> or <c>week</c>.
    /// </summary>
    public string? Check { get; init; }

    /// <summary>What the other values, the last hour or the time of day predict. Missing for other checks.</summary>
    public double? Expected { get; init; }

    /// <summary>Unit of the value. Missing if it is not known.</summary>
    public string? Unit { get; init; }

    /// <summary>The finding in words. Missing for <c>range</c>, unless the value has a unit or another name for people.</summary>
    public string? Text { get; init; }

    /// <summary>A higher value raises an alarm.</summary>
    public double? AlarmAbove { get; init; }

    /// <summary>A lower value raises an alarm.</summary>
    public double? AlarmBelow { get; init; }
}

/// <summary>A question to people about a device.</summary>
/// <param name="Id">Identifier of the question. An answer can refer to it.</param>
/// <param name="Time">When the device showed the behaviour in question.</param>
/// <param name="Guess">The most likely class; <c>unusual</c> for a change.</param>
/// <param name="Confidence">How sure the model is, from 0 to 1; 0 for a change.</param>
/// <param name="Classes">Possible answers.</param>
/// <param name="Because">The values that differ most from what is usual.</param>
public sealed record LiveQuestion(
    string Id,
    DateTimeOffset Time,
    string Guess,
    double Confidence,
    IReadOnlyList<string> Classes,
    IReadOnlyList<LiveReason> Because
)
{
    /// <summary>A change in words, such as <c>vib_rms went from 1.8 to 4.0 at 18:28</c>. Missing if a model asks.</summary>
    public string? Text { get; init; }
}

/// <summary>The model that names the classes of a dataset's devices, or predicts their measured values.</summary>
internal sealed record LiveModel
{
    private const int MaxClasses = 30;
    private const int LongestReason = 1000;

    /// <summary>A file in the data folder, or a job's model with its version, such as <c>machines@3fa1c0de</c>.</summary>
    public required string Model { get; init; }

    /// <summary>The job's previous model.</summary>
    public string? Previous { get; init; }

    /// <summary>A newer model that is on trial.</summary>
    public LiveTrial? Trial { get; init; }

    /// <summary>The monitor's last votes on a job's models, the newest first.</summary>
    public IReadOnlyList<LiveVerdict>? Verdicts { get; init; }

    /// <summary>Classes that the model knows.</summary>
    public IReadOnlyList<string>? Classes { get; init; }

    /// <summary>Classes that raise an alarm.</summary>
    public IReadOnlyList<string>? Alarms { get; init; }

    /// <summary>Why the model cannot be used.</summary>
    public string? Refused { get; init; }

    /// <summary>Why there is no model yet. This is no fault.</summary>
    public string? Waiting { get; init; }

    /// <summary>The accuracy of a model that learns continuously.</summary>
    public LiveLearning? Live { get; init; }

    /// <summary>The dataset's <c>fields</c>.</summary>
    public IReadOnlyList<string>? Fields { get; init; }

    /// <summary>The dataset's <c>states</c>. Missing without any.</summary>
    public IReadOnlyList<string>? States { get; init; }

    /// <summary>The dataset's <c>window</c>.</summary>
    public LiveWindowLength? Window { get; init; }

    /// <summary>The dataset's <c>rateHz</c>. Missing without one.</summary>
    public double? RateHz { get; init; }

    /// <summary>The dataset's <c>features</c>.</summary>
    public IReadOnlyList<string>? Features { get; init; }

    /// <summary>The dataset's <c>classes</c>, and after them those that people have added.</summary>
    public IReadOnlyList<string>? DatasetClasses { get; init; }

    /// <summary>Time of this message.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>A copy that is short enough for a retained message.</summary>
    internal LiveModel Shortened() =>
        this with
        {
            Classes = Classes?.Take(MaxClasses).ToList(),
            Alarms = Alarms?.Take(MaxClasses).ToList(),
            Refused = Refused?[..Math.Min(Refused.Length, LongestReason)],
        };
}

/// <summary>A newer model on trial. It takes over if it is no worse.</summary>
/// <param name="Model">Name and version of the model.</param>
/// <param name="Until">End of the trial.</param>
internal sealed record LiveTrial(string Model, DateTimeOffset Until)
{
    /// <summary>Why the trial goes on after its end.</summary>
    public string? Waiting { get; init; }
}

/// <summary>The accuracy of a model that learns from live data.</summary>
/// <param name="Right">Share of the labelled windows that it classified correctly when they arrived, from 0 to 1.</param>
/// <param name="Alone">The same share without help from neighbours.</param>
/// <param name="Of">Number of these windows.</param>
/// <param name="From">Neighbours whose models it has.</param>
/// <param name="BytesToday">Bytes that it has received from neighbours today.</param>
internal sealed record LiveLearning(double Right, double Alone, long Of, IReadOnlyList<string> From, long BytesToday);

/// <summary>JSON of the payloads, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    Converters = [typeof(UtcSeconds)]
)]
[JsonSerializable(typeof(LiveState))]
[JsonSerializable(typeof(LiveAlarm))]
[JsonSerializable(typeof(LiveClass))]
[JsonSerializable(typeof(LiveDeviceList))]
[JsonSerializable(typeof(LiveEarlierState))]
[JsonSerializable(typeof(LiveLabel))]
[JsonSerializable(typeof(LiveFalseAlarm))]
[JsonSerializable(typeof(LiveModel))]
[JsonSerializable(typeof(LiveQuestion))]
[JsonSerializable(typeof(LiveRefusal))]
internal sealed partial class LiveJson : JsonSerializerContext;
