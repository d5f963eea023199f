namespace FlameEdge.Live.Devices;

/// <summary>Finds the ticks at which a device's condition or class changes.</summary>
/// <param name="since">The first <see cref="Since"/>.</param>
internal sealed class DeviceTransitions(WatchedDevice device, DateTimeOffset since)
{
    private Condition _ticked = Condition.Of(device);
    private string? _class = device.Classes.Class;

    /// <summary>When the device last began to show another class or condition.</summary>
    public DateTimeOffset Since { get; private set; } = since;

    /// <summary>True if a further field has gone missing since the last tick.</summary>
    public bool HasLostField => (device.Silence.BlindFields & ~_ticked.BlindFields) != 0;

    /// <summary>Returns true if the condition has changed. A new class alone does not count, because it can change often.</summary>
    public bool Tick(DateTimeOffset utc)
    {
        var condition = Condition.Of(device);
        var isOther = _ticked != condition;
        Since = isOther || _class != device.Classes.Class ? utc : Since;
        _class = device.Classes.Class;
        _ticked = condition;
        return isOther;
    }

    /// <summary>Records an acknowledgement, which is no transition.</summary>
    /// <param name="before">The alarm before it.</param>
    public void NoteAcknowledged(LiveAlarm? before) => _ticked = _ticked.Alarm == before ? _ticked with { Alarm = device.Alarm } : _ticked;

    private readonly record struct Condition(bool IsSilent, bool IsPaused, ulong BlindFields, LiveAlarm? Alarm, string? Corrected)
    {
        public static Condition Of(WatchedDevice device) =>
            new(device.IsSilent, device.IsPaused, device.Silence.BlindFields, device.Alarm, device.Classes.Corrected);
    }
}
