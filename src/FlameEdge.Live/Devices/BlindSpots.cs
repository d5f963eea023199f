using FlameEdge.Channels;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Describes the devices that a monitor cannot see, for the log, <c>doctor</c> and the dataset's alarm. Not thread-safe.</summary>
internal sealed class BlindSpots(MonitorRules terms, WatchedDevices devices, DevicePosts posts)
{
    // The texts of all datasets must fit into the agent's retained birth message.
    private const int LongestText = 120;

    // The slowest sensors send once a day.
    private static readonly TimeSpan s_refusalLasts = TimeSpan.FromHours(25);
    private readonly string _noPlace = DeviceLimit.Exceeded(terms.MaxDevices);
    private readonly string _noValue =
        terms.Filter == ProgramKeys.Topic
            ? "the program has written no value; check the code that reads the sensors"
            : $"no value has come on {terms.Filter}; check the topic, the rights at the broker and the sensors";
    private readonly TimeSpan _emptyAfter = new SilenceRule(terms.SilentAfter)
    {
        First = terms.Fields.Count == 0 ? SilenceWatch.OfEvents : terms.FirstSilentAfter,
    }.Limit;
    private string? _ofIntake;
    private TimeSpan? _refusedAt;
    private TimeSpan _emptySince;

    /// <summary>True if the dataset has had no device for longer than its limit for silence. A start restores it.</summary>
    public bool IsEmpty { get; set; }

    /// <summary>Lines for the log.</summary>
    public RequestQueue<string> Lines { get; } = new(DeviceLimit.Few);

    /// <summary>One device that cannot be seen, and how many more there are; null if all are seen.</summary>
    public string? Summary
    {
        get
        {
            var blind = devices.All.Where(static device => device.IsBlind).ToList();
            if (_refusedAt is null && blind.Count == 0)
            {
                return null;
            }

            var first = _refusedAt is null ? RetainedForm.Cut(blind[0].Causes[CauseKind.Silence]?.Text, LongestText) : _noPlace;
            var more = blind.Count - (_refusedAt is null ? 1 : 0);
            return more == 0 ? first : $"{first}; {more} more cannot be seen";
        }
    }

    /// <inheritdoc cref="IWindowObserver.Impair"/>
    public void Impair(string? why)
    {
        _ofIntake = why;
        Post();
    }

    /// <summary>Gets or adds the device of this name. If the monitor is at its device limit, it records that and returns null.</summary>
    public WatchedDevice? Admit(string name, TimeSpan now, DateTimeOffset utc)
    {
        if (devices.GetOrAdd(name, now, utc) is { } device)
        {
            return device;
        }

        if (_refusedAt is null)
        {
            Log($"has no place for {ReceivedText.Quote(name)}: {_noPlace}");
        }

        _refusedAt = now;
        Post();
        return null;
    }

    /// <summary>Logs that a device's alarm for missing values has begun or has a new cause.</summary>
    public void Report(WatchedDevice device) =>
        Log(
            $"cannot see {ReceivedText.Quote(device.Shown)}: {device.Causes[CauseKind.Silence]?.TextOf(device.Shown)}; "
                + "check the sensor and what it sends"
        );

    /// <summary>Finds an empty dataset. A full one is reported until a place is free, or no rejected device has sent for long.</summary>
    public void Tick(TimeSpan now)
    {
        if (_refusedAt is { } at && (!devices.IsFull || now - at > s_refusalLasts))
        {
            _refusedAt = null;
        }

        // A filter may exclude all devices of a dataset on purpose.
        var hasDevices = terms.Scope is null ? devices.All.Count > 0 : devices.KnowsAny;
        _emptySince = hasDevices ? now : _emptySince;
        IsEmpty = !hasDevices && _emptyAfter != TimeSpan.MaxValue && (IsEmpty || now - _emptySince > _emptyAfter);
        Post();
    }

    /// <summary>Excludes a time in which the agent could not listen.</summary>
    public void Excuse(TimeSpan length) => _emptySince += length;

    private void Log(string text) => Lines.TryAdd($"the monitor of '{terms.Dataset}' {text}");

    private void Post() => posts.Impairment = _ofIntake ?? (IsEmpty ? _noValue : null) ?? (_refusedAt is null ? null : _noPlace);
}
