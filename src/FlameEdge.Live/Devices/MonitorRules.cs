using FlameEdge.Live.Classifying;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Topology;

namespace FlameEdge.Live.Devices;

/// <summary>A monitor's settings, parsed and combined with those of its dataset.</summary>
internal sealed record MonitorRules
{
    private static readonly RowForm s_nothing = new([], string.Empty);

    /// <summary>The telemetry dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>The meaning of a window's values.</summary>
    public required RowForm Form { get; init; }

    /// <summary>The model's inputs, if it takes raw samples. The monitor itself always watches features.</summary>
    public RawInputs? Raw { get; init; }

    /// <summary>The places that <see cref="WindowFeatures.BesideOf"/> gives. These values follow the features in a window.</summary>
    public IReadOnlyList<int> Beside { get; init; } = [];

    /// <summary>The fields that set the operating point.</summary>
    public IReadOnlyList<string> OperatingPoint { get; init; } = [];

    /// <summary>The names of a window's values.</summary>
    public IReadOnlyList<string> Values => Form.Values;

    /// <summary>The dataset's fields, in the order of the bits of <see cref="FieldSigns"/>.</summary>
    public IReadOnlyList<string> Fields { get; init; } = [];

    /// <summary>The number of a window's values per field. The values of one field are adjacent.</summary>
    public int ValuesOfField => (Values.Count - Beside.Count) / Math.Max(1, Fields.Count);

    /// <summary>True if each message is a picture or a clip, which stands for one part or event.</summary>
    public bool IsMedia { get; init; }

    /// <summary>False if the monitor neither learns nor checks the usual behaviour.</summary>
    public bool WatchesUsual { get; init; } = true;

    /// <summary>True if topics name devices; otherwise the dataset is one device.</summary>
    public required bool HasDevices { get; init; }

    /// <summary>The largest number of devices that the monitor watches.</summary>
    public int MaxDevices { get; init; } = DeviceLimit.Default;

    /// <summary>The time after which a device counts as silent; null to derive it from the device's usual pauses.</summary>
    public TimeSpan? SilentAfter { get; init; }

    /// <summary>The first and shortest limit for silence, if <see cref="SilentAfter"/> is null.</summary>
    public TimeSpan? FirstSilentAfter { get; init; }

    /// <summary>The first of the dataset's topic filters.</summary>
    public string Filter { get; init; } = string.Empty;

    /// <summary>The topics that the dataset is limited to; null without a limit.</summary>
    public TopicScope? Scope { get; init; }

    /// <summary>The dataset's states.</summary>
    public IReadOnlyList<string> States { get; init; } = [];

    /// <summary>The values of states that are faults.</summary>
    public IReadOnlyList<StateRule> When { get; init; } = [];

    /// <summary>The names, units, places and rules that the settings give to fields and to single devices.</summary>
    public DatasetCaptions Described { get; init; } = DatasetCaptions.None;

    /// <summary>The names and units of one device, in the rules that <see cref="For"/> returns.</summary>
    public DeviceCaptions Captions { get; init; } = DeviceCaptions.None;

    /// <summary>The replaced device whose rules in <c>devices</c> hold for its successor, unless that has its own; null for none.</summary>
    public string? Predecessor { get; init; }

    /// <summary>The fixed limits of all devices.</summary>
    public IReadOnlyList<FieldLimit> Limits { get; init; } = [];

    public required TimeSpan RaiseAfter { get; init; }

    public required TimeSpan ClearAfter { get; init; }

    /// <summary>How long unusual behaviour lasts before it becomes usual by itself.</summary>
    public TimeSpan AcceptAfter { get; init; } = TimeSpan.MaxValue;

    /// <summary>The settings for detecting unusual behaviour.</summary>
    public DetectorSettings Detector { get; init; } = new();

    /// <summary>The file of the model that names classes; null for none.</summary>
    public string? Model { get; init; }

    /// <summary>The dataset's classes, for a model that does not name its own.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>The classes that were added to the dataset; null if none can be, as in a replay.</summary>
    public AddedClasses? Added { get; init; }

    /// <summary>The dataset's classes at present, with the added ones.</summary>
    public IReadOnlyList<string> AllClasses => Added?.After(Classes) ?? Classes;

    /// <summary>The classes that the settings choose for alarms; null for all but the first.</summary>
    public IReadOnlyList<string>? ChosenClasses { get; init; }

    /// <summary>True if the settings name no class, so that only the model's names show which are faults.</summary>
    public bool NamesNoClass => ChosenClasses is null && Classes.Count == 0;

    /// <summary>The classes that raise an alarm at present, while the model knows these.</summary>
    public IEnumerable<string> AlarmClasses(IReadOnlyList<string> known) =>
        NamesNoClass ? LabelWords.FaultsAmong(known) : ChosenClasses?.Select(NameOf).OfType<string>() ?? AllClasses.Skip(1);

    /// <summary>The present name of a class; null if people have removed it.</summary>
    public string? NameOf(string name) => Added is { } added ? added.Changes.NameOf(name, Classes) : name;

    /// <summary>Samples and rate of the dataset's windows; null for windows by time.</summary>
    public DescribedWindow? Sampling { get; init; }

    /// <summary>The dataset's samples a second; null if it names none.</summary>
    public double? RateHz { get; init; }

    /// <summary>How races are named; null if the dataset has no signal.</summary>
    public VibrationRules? Vibration { get; init; }

    /// <summary>The values of a window that can have a fixed limit as a field can, such as <c>x velocity</c>.</summary>
    public IEnumerable<string> Velocities => FixedRules.VelocitiesOf(Fields, Features);

    /// <summary>The dataset's features, as its settings name them.</summary>
    public IReadOnlyList<string> Features { get; init; } = [];

    /// <summary>The dataset's window, as its settings name it.</summary>
    public LiveWindowLength Window { get; init; } = new();

    /// <summary>The daily limit of questions for the whole dataset; 0 if labels come from another source.</summary>
    public int QuestionsPerDay { get; init; }

    /// <summary>True if messages cost money. States are then published only when they change, not once a minute.</summary>
    public bool IsMetered { get; init; }

    /// <inheritdoc cref="MonitorHost.SendsHistory"/>
    public bool SendsHistory { get; init; } = true;

    /// <inheritdoc cref="MonitorHost.IsCluster"/>
    public bool IsCluster { get; init; }

    /// <summary>The time zone of times in texts.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>True in a replay, which needs no messages and no regular writes of its devices.</summary>
    public bool IsReplayed { get; init; }

    /// <summary>True if devices are announced to Home Assistant.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>Creates the rules from validated settings.</summary>
    public static MonitorRules Of(MonitorSettings settings, TelemetrySettings dataset)
    {
        var form = RowForm.Of(dataset.Watched());
        var beside = WindowFeatures.BesideOf(dataset);
        var raiseAfter = dataset.IsMedia && settings.Alarm.GivenRaiseAfter is null ? TimeSpan.Zero : TimeOf(settings.Alarm.RaiseAfter);
        var watchesUsual = dataset.Media is not PictureRows || settings.Alarm.Checks is [_, ..];
        return new()
        {
            Dataset = settings.Dataset,
            IsMedia = dataset.IsMedia,
            WatchesUsual = watchesUsual,
            Form = form with { Values = [.. form.Values, .. beside.Select(static one => one.Item)] },
            Beside = [.. beside.Select(static one => one.Index)],
            OperatingPoint = [.. dataset.OperatingPoint ?? []],
            Raw = RawInputs.Of(dataset),
            HasDevices = dataset.HasDevices,
            MaxDevices = dataset.Places,
            Fields = [.. dataset.WatchedFields],
            Filter = dataset.Filter.Length > 0 ? dataset.Filter : dataset.Topics.Values.FirstOrDefault(string.Empty),
            Scope = dataset.Only is null ? null : new(dataset),
            States = [.. dataset.States ?? []],
            When = [.. FixedRules.StatesOf(settings)],
            Described = new(settings, [.. dataset.ReadFields]),
            Limits = [.. (settings.Limits ?? []).Select(FieldLimit.Of)],
            FirstSilentAfter =
                settings.FirstSilentAfter is { } first ? TimeOf(first)
                : dataset.IsMedia ? SilenceWatch.OfEvents
                : null,
            Model = settings.Model,
            QuestionsPerDay = dataset.Label.IsGiven ? 0 : settings.QuestionsPerDay,
            Classes = dataset.Classes,
            ChosenClasses = settings.Alarm.Classes,
            Features = [.. dataset.Features],
            RateHz = dataset.RateHz,
            Vibration = VibrationRules.Of(dataset),
            Sampling = WindowBuffer.Described(dataset),
            Window = new()
            {
                Samples = dataset.Window.Samples,
                Seconds = dataset.Window.Seconds,
                Step = dataset.Window.Step,
            },
            SilentAfter = settings.SilentAfter is { } text ? TimeOf(text) : null,
            RaiseAfter = raiseAfter,
            ClearAfter = TimeOf(settings.Alarm.ClearAfter),
            AcceptAfter = TimeOf(settings.Alarm.AcceptAfter),
            IsAnnounced = settings.Discovery is not null,
            Detector = new()
            {
                FalseAlarmsPerWeek = settings.Alarm.FalseAlarmsPerWeek,
                RaiseAfter = raiseAfter,
                ClearAfter = settings.Alarm.HasClearAfter ? TimeOf(settings.Alarm.ClearAfter) : null,
                Checks =
                    settings.Alarm.Checks is { } checks ? CheckSet.Of(checks)
                    : watchesUsual ? CheckSet.All
                    : default,
                HasPeers = settings.Peers,
            },
        };
    }

    /// <summary>The rules of one device, with its own captions and its own rules for states.</summary>
    public MonitorRules For(string device, DeviceMemory? memory)
    {
        var own = Described.Of(device);
        var rules = own?.When ?? (memory?.Predecessor is { } former ? Described.Of(former)?.When : null);
        return this with
        {
            Captions = new(Described, own) { GivenPlace = memory?.GivenPlace, GivenFields = memory?.GivenFields },
            Predecessor = memory?.Predecessor,
            When = rules is null ? When : [.. FixedRules.RulesIn(rules), .. When],
        };
    }

    /// <summary>A value's name in texts for people. A band is in hertz if the dataset has a rate.</summary>
    public string ShownName(string value) => Captions.NameOf(WindowNames.InHertz(value, RateHz));

    /// <summary>Joins a window's features and the values beside them into one array, unless it has those already.</summary>
    /// <param name="measured">The means of the labels and of the operating point; empty if unknown.</param>
    public float[] Join(float[] features, double[] measured) =>
        Beside.Count == 0 || features.Length == Values.Count ? features : [.. features, .. BesideOf(measured)];

    /// <summary>A copy of a window with all values of the given fields set to missing.</summary>
    /// <param name="fields">The fields, as bits.</param>
    public float[] Without(float[] window, ulong fields)
    {
        var left = fields == 0 ? window : [.. window];
        for (var field = 0; fields != 0 && field < Fields.Count; field++, fields >>= 1)
        {
            if ((fields & 1) != 0)
            {
                Array.Fill(left, float.NaN, field * ValuesOfField, ValuesOfField);
            }
        }

        return left;
    }

    /// <summary>True if both rules watch the same data with the same settings.</summary>
    public bool IsSame(MonitorRules other) =>
        WithoutLists() == other.WithoutLists()
        && Form.Key() == other.Form.Key()
        && Sampling?.IsRaw == other.Sampling?.IsRaw
        && (Scope?.Filters ?? []).SequenceEqual(other.Scope?.Filters ?? [])
        && OperatingPoint.SequenceEqual(other.OperatingPoint)
        && States.SequenceEqual(other.States)
        && Limits.SequenceEqual(other.Limits)
        && Described.IsSame(other.Described)
        && When.Select(static rule => rule.Text).SequenceEqual(other.When.Select(static rule => rule.Text))
        && Classes.SequenceEqual(other.Classes)
        && (ChosenClasses is { } chosen ? other.ChosenClasses?.SequenceEqual(chosen) == true : other.ChosenClasses is null);

    private IEnumerable<float> BesideOf(double[] measured) =>
        Beside.Select(place => place < measured.Length ? (float)measured[place] : float.NaN);

    private MonitorRules WithoutLists() =>
        this with
        {
            Form = s_nothing,
            Raw = null,
            Sampling = Sampling is null ? null : Sampling with { Features = null },
            Fields = [],
            Scope = null,
            States = [],
            When = [],
            Described = DatasetCaptions.None,
            Limits = [],
            Features = [],
            Beside = [],
            OperatingPoint = [],
            Classes = [],
            ChosenClasses = null,
        };

    private static TimeSpan TimeOf(string text) => Durations.TryParse(text, out var time) ? time : TimeSpan.MaxValue;
}
