using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>
/// Tracks the class that a model predicts for a device, and whether an alarm class has lasted long enough to raise an alarm.
/// </summary>
internal sealed class ClassWatch
{
    // On a slow sensor one window lasts longer than raiseAfter, and a borrowed specialist sometimes misclassifies a healthy window.
    private const int FewestUnconfirmed = 3;
    private readonly MonitorRules _terms;
    private readonly Dictionary<string, HeldState> _states = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Resemblance?> _resemblances = new(StringComparer.Ordinal);
    private int _inRow;

    /// <summary>After a start the device counts as showing its last class, until a window shows another or the device is silent.</summary>
    /// <param name="terms">Defines which classes raise an alarm.</param>
    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>, like all other times here.</param>
    public ClassWatch(MonitorRules terms, DeviceMemory? memory, TimeSpan now)
    {
        _terms = terms;
        var last = memory is null ? new() : memory.Classes ?? OfReleased(memory);
        foreach (var held in (last.Held ?? []).Where(held => terms.AlarmClasses.Contains(held.Name)))
        {
            _states[held.Name] = HeldState.Of(terms.RaiseAfter, terms.ClearAfter, held.State, now);
            _resemblances[held.Name] = held.Resemblance;
        }

        Corrected = memory?.CorrectedClass is { } wrong && _states.ContainsKey(wrong) ? wrong : null;
        Class = last.Class;
        Confidence = last.Confidence;
        From = last.From;
        _inRow = last.InRow;
    }

    /// <summary>The class that people have corrected: it raises no alarm before the device has shown another one. Null for none.</summary>
    public string? Corrected { get; private set; }

    /// <summary>The class; null while the model is not sure.</summary>
    public string? Class { get; private set; }

    /// <summary>The model's prediction for the last window of this run, at any confidence; null if there is none.</summary>
    public NamedClass? Named { get; private set; }

    /// <summary>The probability of the model's class; null if there is none.</summary>
    public double? Confidence { get; private set; }

    /// <summary>The neighbour whose model has named the class; null for the device's own, and without a class.</summary>
    public string? From { get; private set; }

    /// <summary>The earliest time at which a pending start or end of a class alarm began; null if none is pending.</summary>
    public TimeSpan? ChangingSince => _states.Count == 0 ? null : _states.Values.Min(static state => state.ChangingSince);

    /// <summary>The class that has lasted and raises an alarm, the newest of several; null for none.</summary>
    public string? Alarmed =>
        _states
            .Where(state => state.Value.IsOn && state.Key != Corrected)
            .OrderByDescending(static state => state.Value.Since)
            .Select(static state => state.Key)
            .FirstOrDefault();

    /// <summary>True if the last window shows a class that raises an alarm, however briefly.</summary>
    public bool ShowsFault => Class is { } name && name != Corrected && _terms.AlarmClasses.Contains(name);

    /// <summary>How long the class that raises the alarm has lasted.</summary>
    public TimeSpan Lasted(TimeSpan at) => Alarmed is { } name ? at - (_states[name].Since ?? at) : TimeSpan.Zero;

    /// <summary>Records the model's prediction for a window.</summary>
    /// <param name="named">The class and its probability; null if there is none.</param>
    /// <param name="sureAbove">The confidence above which the class counts.</param>
    public void Take(NamedClass? named, double sureAbove)
    {
        // A guess of a neighbour's model raises no alarm until that model has been right at this site.
        var before = Class;
        Class = named is { IsGuess: false } known && known.Confidence > sureAbove ? known.Class : null;
        _inRow = Class == before ? Math.Min(_inRow + 1, FewestUnconfirmed) : 1;
        Confidence = named?.Confidence;
        Named = named;
        From = Class is null ? null : named?.From;
        if (Class is { } name)
        {
            _resemblances[name] = named?.Resemblance;
        }
    }

    /// <summary>Why the last window of a class resembled that class, while only a neighbour knows it; otherwise null.</summary>
    public Resemblance? ResemblanceOf(string name) => _resemblances.GetValueOrDefault(name);

    /// <summary>Records that people have rejected the class of the alarm.</summary>
    public void Correct() => Corrected = Alarmed ?? Corrected;

    /// <summary>Discards the prediction, because the last window is out of date.</summary>
    public void Drop() => Take(null, sureAbove: 1);

    /// <summary>Advances the timers that raise and clear alarms for classes.</summary>
    public void Tick(TimeSpan at)
    {
        if (Class is { } name && _terms.AlarmClasses.Contains(name))
        {
            _states.TryAdd(name, new(_terms.RaiseAfter, _terms.ClearAfter));
        }

        foreach (var (other, state) in _states)
        {
            var isEnough = state.IsOn || _inRow >= FewestUnconfirmed || ResemblanceOf(other) is null;
            state.Update(other == Class && isEnough, at);
        }

        Corrected = Corrected is { } wrong && _states[wrong].IsOn ? wrong : null;
    }

    /// <summary>The state to restore after a restart.</summary>
    public ClassMemory Save(TimeSpan at) =>
        new()
        {
            Class = Class,
            Confidence = Confidence,
            From = From,
            InRow = _inRow,
            Held = [.. _states.Select(state => HeldOf(state.Key, state.Value.Save(at))).OfType<HeldClass>()],
        };

    // Older agents stored only the class of the alarm, and the class that people had corrected.
    private static ClassMemory OfReleased(DeviceMemory memory)
    {
        string?[] lasting = [memory.Alarm?.Kind == "class" ? memory.AlarmClass : null, memory.CorrectedClass];
        return new()
        {
            Class = lasting[0] ?? lasting[1],
            Held = [.. lasting.OfType<string>().Select(static name => new HeldClass(name, HeldMemory.On))],
        };
    }

    private HeldClass? HeldOf(string name, HeldMemory? state) => state is null ? null : new(name, state, ResemblanceOf(name));
}
