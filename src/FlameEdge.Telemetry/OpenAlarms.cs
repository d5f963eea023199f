namespace FlameEdge.Telemetry;

/// <summary>The alarms that devices have raised on <c>alarmTopic</c>. They are the text of one state. Not thread-safe.</summary>
/// <param name="mostDevices">The maximum number of devices that are remembered.</param>
internal sealed class OpenAlarms(int mostDevices)
{
    /// <summary>The name of the state.</summary>
    public const string State = "alarms";

    /// <summary>The state's text while no alarm is open.</summary>
    public const string None = "none";

    private const int MaxOfDevice = 64;

    // The broker sends its retained alarms after the subscription. A reading may overtake them.
    private const double RetainedSeconds = 5;

    private readonly Dictionary<string, List<string>> _open = new(StringComparer.Ordinal);
    private double? _firstAt;

    /// <summary>Opens or ends an alarm, and returns the state's text. The newest alarm comes first, because long texts are cut.</summary>
    public string Take(string device, string topic, bool isOpen)
    {
        var name = StateText.Of(topic[(topic.LastIndexOf('/') + 1)..]);
        var names = OpenOf(device);
        if (!isOpen)
        {
            names.Remove(name);
        }
        else if (!names.Contains(name))
        {
            names.Insert(0, name);
            names.RemoveRange(Math.Min(names.Count, MaxOfDevice), Math.Max(0, names.Count - MaxOfDevice));
        }

        var text = StateText.Of(string.Join(", ", names));
        return names.Count == 0 ? None
            : StateText.IsMissing(text) || text.Equals(None, StringComparison.OrdinalIgnoreCase) ? $"'{text}'"
            : text;
    }

    /// <summary>True once for each device that sends readings and has no retained alarm. Its stored alarm has ended then.</summary>
    /// <param name="now">Seconds on the clock of arrivals.</param>
    public bool IsFoundClear(string device, double now) =>
        now - (_firstAt ??= now) >= RetainedSeconds && _open.Count < mostDevices && !_open.ContainsKey(device) && _open.TryAdd(device, []);

    private List<string> OpenOf(string device) => _open.GetValueOrDefault(device) ?? (_open.Count < mostDevices ? _open[device] = [] : []);
}
