using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The class that a model names for a device, and whether one lasts that raises an alarm.</summary>
/// <param name="terms">Which classes do.</param>
/// <param name="alarmed">The class of an alarm that an earlier run raised; null for none.</param>
/// <param name="corrected">The class that people had corrected then; null for none.</param>
/// <param name="now">Now.</param>
internal sealed class ClassWatch(MonitorTerms terms, string? alarmed, string? corrected, TimeSpan now)
{
    // On a slow sensor one window lasts longer than raiseAfter, and a borrowed specialist names a healthy window now and then.
    private const int FewestUnconfirmed = 3;
    private readonly Dictionary<string, HeldState> states = new[] { alarmed, corrected }.OfType<string>().Distinct().ToDictionary(static name => name, _ => new HeldState(terms.RaiseAfter, terms.ClearAfter, now), StringComparer.Ordinal);
    private readonly Dictionary<string, Resemblance?> resemblances = new(StringComparer.Ordinal);
    private int inRow;

    /// <summary>The class that people have corrected: it raises no alarm before the device has shown another one. Null for none.</summary>
    public string? Corrected { get; private set; } = corrected;

    /// <summary>The class; null while the model is not sure.</summary>
    public string? Class { get; private set; }

    /// <summary>What the model makes of the last window, however sure it is; null without one.</summary>
    public NamedClass? Named { get; private set; }

    /// <summary>How probable the model's class is; null without one.</summary>
    public double? Confidence { get; private set; }

    /// <summary>The class that has lasted and raises an alarm, the newest of several; null for none.</summary>
    public string? Alarmed => states.Where(state => state.Value.IsOn && state.Key != Corrected).OrderByDescending(static state => state.Value.Since).Select(static state => state.Key).FirstOrDefault();

    /// <summary>How long that class has lasted.</summary>
    public TimeSpan Lasted(TimeSpan at) => Alarmed is { } name ? at - (states[name].Since ?? at) : TimeSpan.Zero;

    /// <summary>Takes what the model makes of a window.</summary>
    /// <param name="named">The class, and how probable it is; null where there is none.</param>
    /// <param name="sureAbove">The confidence above which the class counts.</param>
    public void Take(NamedClass? named, double sureAbove)
    {
        // What a neighbour's model guesses raises no alarm before it has been right here.
        var before = Class;
        Class = named is { IsGuess: false } known && known.Confidence > sureAbove ? known.Class : null;
        inRow = Class == before ? Math.Min(inRow + 1, FewestUnconfirmed) : 1;
        Confidence = named?.Confidence;
        Named = named;
        if (Class is { } name)
        {
            resemblances[name] = named?.Resemblance;
        }
    }

    /// <summary>Why the last window of a class looked like it, while only a neighbour knows the class; else null.</summary>
    public Resemblance? ResemblanceOf(string name) => resemblances.GetValueOrDefault(name);

    /// <summary>People say that the class of the alarm is wrong.</summary>
    public void Correct() => Corrected = Alarmed ?? Corrected;

    /// <summary>Looks at the clock.</summary>
    /// <param name="at">Now.</param>
    /// <param name="isSilent">A device that sends nothing shows no class.</param>
    public void Tick(TimeSpan at, bool isSilent)
    {
        if (isSilent)
        {
            Take(null, sureAbove: 1);
        }

        if (Class is { } name && terms.AlarmClasses.Contains(name))
        {
            states.TryAdd(name, new(terms.RaiseAfter, terms.ClearAfter));
        }

        foreach (var (other, state) in states)
        {
            var isEnough = state.IsOn || inRow >= FewestUnconfirmed || ResemblanceOf(other) is null;
            state.Update(other == Class && isEnough, at);
        }

        Corrected = Corrected is { } wrong && states[wrong].IsOn ? wrong : null;
    }
}
