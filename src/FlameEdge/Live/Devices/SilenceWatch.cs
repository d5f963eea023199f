using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>Whether a device has sent nothing for too long.</summary>
internal sealed class SilenceWatch(MonitorTerms terms, DeviceMemory? memory, TimeSpan now)
{
    private readonly SilenceRule _rule = new(terms.SilentAfter, memory?.Silence);
    private readonly HeldState _held = new(TimeSpan.Zero, terms.ClearAfter, memory?.Alarm?.Kind == "silent" ? now : null);
    private TimeSpan _heardAt = now;
    private TimeSpan _before = TimeSpan.FromSeconds(memory?.SilentSeconds ?? 0);

    /// <summary>True if the device is silent.</summary>
    public bool IsSilent { get; private set; } = memory?.Alarm?.Kind == "silent";

    /// <summary>True while the silence is a reason for an alarm.</summary>
    public bool IsOn => _held.IsOn;

    public TimeSpan Lasted(TimeSpan at) => _before + (at - _heardAt);

    public void Hear(TimeSpan at, int? day)
    {
        if (day is { } today)
        {
            _rule.Note(at - _heardAt, today);
        }

        (_heardAt, _before) = (at, TimeSpan.Zero);
    }

    public void Excuse(TimeSpan from, TimeSpan at)
    {
        var quiet = _heardAt < from ? from - _heardAt : TimeSpan.Zero;
        if (IsSilent)
        {
            _before = Lasted(at);
            quiet = TimeSpan.Zero;
        }

        _heardAt = at - quiet;
    }

    public void Resume(TimeSpan at) => _heardAt = at;

    public void Tick(TimeSpan at, bool isPaused)
    {
        IsSilent = !isPaused && (at - _heardAt > _rule.Limit || (IsSilent && _before > TimeSpan.Zero));
        _held.Update(IsSilent, at);
    }

    public SilenceMemory Save() => _rule.Save();
}
