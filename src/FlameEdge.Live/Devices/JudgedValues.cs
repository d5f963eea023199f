using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Incidents;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Devices;

/// <summary>The values of a window that a device's checks for unusual behaviour judge. As a rule these are all.</summary>
/// <remarks>
/// The operating point and an accelerometer's tilt are not judged. They keep their places, so that the checks keep what they have learned.
/// Agents up to 47035ed8 watched raw samples without a spectrum. With further values, the checks of such a device would lose their limits
/// and accepted levels. So they keep their values, and only the history, questions and live jobs get the spectrum.
/// </remarks>
internal sealed class JudgedValues
{
    private readonly int _all;
    private readonly int[] _places;
    private readonly int[] _ignored;

    /// <param name="memory">The stored state of the device's checks; null for none.</param>
    public JudgedValues(MonitorRules terms, UsualMemory? memory)
    {
        var all = terms.Values;
        var appended = all.Skip(all.Count - terms.Beside.Count).Where(name => IsOfPoint(name, terms)).ToList();
        Some =
            appended.Count > 0 ? [.. all.Except(appended)]
            : memory?.Values?.SequenceEqual(all) == true && memory.Judged?.All(all.Contains) == true ? memory.Judged
            : null;
        Names = Some ?? all;
        _all = all.Count;
        _places = Some is null ? [] : Array.ConvertAll(Some, all.ToList().IndexOf);
        HasSpectrum = !terms.IsMedia && Names.Any(BandWords.IsBand);
        _ignored = [.. Names.Index().Where(one => IsOfPoint(one.Item, terms) || IsTilt(one.Item)).Select(static one => one.Index)];
    }

    /// <summary>The names of the judged values.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>True if they are of a signal, and have bands.</summary>
    public bool HasSpectrum { get; }

    /// <summary>The same names; null if all values are judged.</summary>
    public string[]? Some { get; }

    /// <summary>False if <see cref="Narrow"/> changes no window.</summary>
    public bool Narrows => Some is not null || _ignored.Length > 0;

    /// <summary>Adapts the state of a device whose raw samples were watched without a spectrum. Any other state stays as it is.</summary>
    public static DeviceMemory? Migrate(DeviceMemory? memory, MonitorRules terms)
    {
        if (
            terms.Raw is null
            || memory?.Usual is not { Values: { } known } usual
            || known.Length == terms.Values.Count
            || !known.SequenceEqual(terms.Values.Where(static name => WindowNames.Split(name)?.Feature != RawFeatures.Spectrum))
        )
        {
            return memory;
        }

        usual = usual with { Values = [.. terms.Values], Judged = known };
        var judged = new JudgedValues(terms, usual);
        return memory with
        {
            Usual = usual,
            Unusual = memory.Unusual is { Window: { } last } ? memory.Unusual with { Window = judged.Widen(last) } : memory.Unusual,
            Question = memory.Question is { } open ? open with { Window = judged.Widen(open.Window) } : null,
            LimitMode = Widen(memory.LimitMode),
            ClassMode = Widen(memory.ClassMode),
            BehaviourMode = Widen(memory.BehaviourMode),
        };

        ModeMark? Widen(ModeMark? mark) => mark is null ? null : mark with { Window = judged.Widen(mark.Window) };
    }

    /// <summary>The judged values of a window, followed by what was appended to it.</summary>
    public float[] Narrow(float[] window)
    {
        if (Some is null ? _ignored.Length == 0 || window.Length < _all : window.Length < _places.Length)
        {
            return window;
        }

        // A window from before the operating point was set lacks only that.
        float[] judged =
            Some is null || window.Length < _all ? [.. window] : [.. NamedValues.Pick(window, _places, samples: 0), .. window.AsSpan(_all)];
        foreach (var place in _ignored)
        {
            judged[place] = float.NaN;
        }

        return judged;
    }

    /// <summary>The reverse of <see cref="Narrow"/>. The other values are missing.</summary>
    public float[] Widen(float[] judged)
    {
        if (Some is null || judged.Length < _places.Length)
        {
            return judged;
        }

        var window = new float[judged.Length + _all - _places.Length];
        Array.Fill(window, float.NaN);
        foreach (var (index, value) in judged.Index())
        {
            window[PlaceOf(index)] = value;
        }

        return window;
    }

    /// <summary>The place in a whole window of the value that has this place after <see cref="Narrow"/>.</summary>
    public int PlaceOf(int index) =>
        Some is null ? index
        : index < _places.Length ? _places[index]
        : index + _all - _places.Length;

    private static bool IsOfPoint(string value, MonitorRules terms) => terms.OperatingPoint.Contains(WindowNames.Split(value)?.Field);

    // Beside the deviation, the RMS tells only the mean.
    private bool IsTilt(string value) =>
        HasSpectrum
        && WindowNames.Split(value) is var (field, feature, _)
        && (feature == "mean" || (feature == "rms" && Names.Contains($"{field} std")))
        && SignalNames.IsVibration(field);
}
