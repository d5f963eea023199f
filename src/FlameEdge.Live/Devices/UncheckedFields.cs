using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Devices;

/// <summary>Finds the fields and states of a device that nothing checks at present, because they have no value.</summary>
/// <remarks>A field that only other devices of the dataset have does not count: this device has no such sensor.</remarks>
internal sealed class UncheckedFields(MonitorRules terms, SilenceWatch silence, StateWatch states)
{
    private const int MaxNames = 8;

    private ((ulong, ulong) Fields, object? States, int Known)? _basis;
    private IReadOnlyList<string>? _names;

    /// <summary>The names; null for none. The same list is returned while they stay the same.</summary>
    /// <param name="known">The fields and states that any device of the dataset has had. This call adds the device's own.</param>
    public IReadOnlyList<string>? Of(HashSet<string> known)
    {
        if (_basis == (silence.Fields, states.Values, known.Count))
        {
            return _names;
        }

        var (valued, lacking) = silence.Fields;
        known.UnionWith(terms.Fields.Where((_, at) => ((valued >> at) & 1) != 0).Concat(states.Values?.Keys ?? []));
        var fields = terms.Fields.Where((name, at) => !silence.HasOnlyStates && (((lacking >> at) & 1) != 0 || !known.Contains(name)));
        string[] names = [.. fields.Concat(terms.States.Where(name => states.IsUnknown(name) || !known.Contains(name))).Take(MaxNames)];
        if (!names.SequenceEqual(_names ?? []))
        {
            _names = names.Length > 0 ? names : null;
        }

        _basis = (silence.Fields, states.Values, known.Count);
        return _names;
    }
}
