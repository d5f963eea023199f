using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Captions;

/// <summary>A monitor's <c>shown</c> and <c>devices</c>, with the units in the names of its fields.</summary>
internal sealed class DatasetCaptions
{
    private readonly Dictionary<string, DeviceSettings> _devices = new(StringComparer.Ordinal);
    private readonly string _content;

    /// <param name="names">The dataset's fields and states.</param>
    public DatasetCaptions(MonitorSettings settings, IReadOnlyList<string> names)
    {
        Names = names;
        var heads = names
            .Select(static name => (Key: name, Head: CaptionText.SplitHead(name)))
            .Where(static one => one.Head is not null)
            .ToDictionary(static one => one.Key, static one => new LiveField(one.Head?.Name, one.Head?.Unit), StringComparer.Ordinal);
        Fields = Join(FieldsOf(settings.Shown), heads);
        foreach (var (name, device) in settings.Devices ?? [])
        {
            _devices[ComposedText.Of(name)] = device;
        }

        _content = string.Join(
            '\n',
            _devices
                .Select(static one =>
                    $"{one.Key}\t{one.Value.Name}\t{one.Value.Place}\t{TextOf(FieldsOf(one.Value.Shown))}\t{RulesOf(one.Value)}"
                )
                .Append(TextOf(Fields))
        );
    }

    /// <summary>Those of a monitor without these keys.</summary>
    public static DatasetCaptions None { get; } = new(new(), []);

    /// <summary>The dataset's fields and states.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>The captions of all devices; null for none.</summary>
    public IReadOnlyDictionary<string, LiveField>? Fields { get; }

    /// <summary>Converts a key <c>shown</c>.</summary>
    public static Dictionary<string, LiveField>? FieldsOf(Dictionary<string, ShownFieldSettings>? shown) =>
        shown?.ToDictionary(static one => one.Key, static one => new LiveField(one.Value.Name, one.Value.Unit), StringComparer.Ordinal);

    /// <summary>The first captions, completed by the second ones; null if there are none.</summary>
    public static IReadOnlyDictionary<string, LiveField>? Join(
        IReadOnlyDictionary<string, LiveField>? first,
        IReadOnlyDictionary<string, LiveField>? second
    ) =>
        first is not { Count: > 0 }
            ? (second is { Count: > 0 } ? second : null)
            : first
                .Keys.Union(second?.Keys ?? [], StringComparer.Ordinal)
                .ToDictionary(
                    static name => name,
                    name => (first.GetValueOrDefault(name) ?? new()).Or(second?.GetValueOrDefault(name)),
                    StringComparer.Ordinal
                );

    /// <summary>The settings of a device; null for none. The only device of a dataset is <c>all</c>.</summary>
    public DeviceSettings? Of(string device) => _devices.GetValueOrDefault(device.Length == 0 ? Channels.LiveTopic.All : device);

    /// <summary>True if both show the same, and have the same rules.</summary>
    public bool IsSame(DatasetCaptions other) => _content == other._content;

    private static string TextOf(IReadOnlyDictionary<string, LiveField>? fields) => string.Join('\t', fields?.AsEnumerable() ?? []);

    private static string RulesOf(DeviceSettings device) =>
        string.Join('\t', FixedRules.RulesIn(device.When).Select(static rule => rule.Text));
}
