using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The class that a model names for a device, and whether one lasts that raises an alarm.</summary>
internal sealed class ClassWatch
{
    // On a slow sensor one window lasts longer than raiseAfter, and a borrowed specialist names a healthy window now and then.
    private const int FewestUnconfirmed = 3;
    private readonly MonitorTerms _terms;
    private readonly Dictionary<string, HeldState> _states = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Resemblance?> _resemblances = new(StringComparer.Ordinal);
    private int _inRow;

    /// <summary>After a start the device counts as showing its last class, until a window shows another or the device is silent.</summary>
    /// <param name="terms">Which classes raise an alarm.</param>
    /// <param name="memory">What an earlier run knew; null for a new device.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>, like all other times here.</param>
    public ClassWatch(MonitorTerms terms, DeviceMemory? memory, TimeSpan now)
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

    /// <summary>What the model makes of the last window since the start, however sure it is; null without one.</summary>
    public NamedClass? Named { get; private set; }

    /// <summary>How probable the model's class is; null without one.</summary>
    public double? Confidence { get; private set; }

    /// <summary>The neighbour whose model has named the class; null for the device's own, and without a class.</summary>
    public string? From { get; private set; }

    /// <summary>Since when an alarm for a class is about to begin or to end; null while none is.</summary>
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

    /// <summary>How long that class has lasted.</summary>
    public TimeSpan Lasted(TimeSpan at) => Alarmed is { } name ? at - (_states[name].Since ?? at) : TimeSpan.Zero;

    /// <summary>Takes what the model makes of a window.</summary>
    /// <param name="named">The class, and how probable it is; null where there is none.</param>
    /// <param name="sureAbove">The confidence above which the class counts.</param>
    public void Take(NamedClass? named, double sureAbove)
    {
        // What a neighbour's model guesses raises no alarm before it has been right here.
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

    /// <summary>Why the last window of a class looked like it, while only a neighbour knows the class; else null.</summary>
    public Resemblance? ResemblanceOf(string name) => _resemblances.GetValueOrDefault(name);

    /// <summary>People say that the class of the alarm is wrong.</summary>
    public void Correct() => Corrected = Alarmed ?? Corrected;

    /// <summary>The last window no longer shows how the device is.</summary>
    public void Drop() => Take(null, sureAbove: 1);

    /// <summary>Looks at the clock.</summary>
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

    /// <summary>What must be known after a restart.</summary>
    public ClassMemory Save(TimeSpan at) =>
        new()
        {
            Class = Class,
            Confidence = Confidence,
            From = From,
            InRow = _inRow,
            Held = [.. _states.Select(state => HeldOf(state.Key, state.Value.Save(at))).OfType<HeldClass>()],
        };

    // A released agent stored only the class of the alarm, and the one that people had corrected.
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
