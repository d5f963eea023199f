using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>
/// Finds the class of each window. The device's present class, from its messages or the label topic, takes precedence over the rules.
/// </summary>
internal sealed class WindowLabels(TelemetrySettings settings, IReadOnlyList<string> fields, TelemetryDrops drops)
{
    private readonly ClassNames _names = new(settings.Classes);
    private readonly Dictionary<string, int> _present = new(StringComparer.Ordinal);

    // The classes of stored open windows. They are not used as labels, because the class may have changed while the agent was not running.
    private readonly Dictionary<string, int> _restored = new(StringComparer.Ordinal);
    private readonly int[] _ruleFields =
    [
        .. settings.Label.Rules.Select(rule => Enumerable.Range(0, fields.Count).First(index => fields[index] == rule.Field)),
    ];

    /// <summary>Finds the class that a text names. An unknown text is counted and reported, and gives null.</summary>
    /// <param name="field">The label's field; empty for the label topic.</param>
    public int? Read(string text, string field, string topic)
    {
        if (_names.Find(text) is not { } label)
        {
            drops.Add(
                DropReason.UnknownLabel,
                field,
                $"the label {ReceivedText.Quote(text)} on {topic} is none of the classes {_names.All}{_names.Hint(text)}; "
                    + "correct it, or add it to 'classes'"
            );
            return null;
        }

        if (!_names.IsExact(text, label))
        {
            drops.Warn(
                "label in other case",
                $"the label {ReceivedText.Quote(text)} on {topic} counts as the class '{settings.Classes[label]}', "
                    + "which differs in upper and lower case only; write both alike"
            );
        }

        return label;
    }

    /// <summary>The class that a device shows at present; null for none.</summary>
    public int? ShownBy(string device) => _present.TryGetValue(device, out var shown) ? shown : null;

    /// <summary>The class under which a device's open window began, also before a restart; null for none.</summary>
    public int? OfOpenWindow(string device) => _restored.TryGetValue(device, out var stored) ? stored : ShownBy(device);

    /// <summary>Notes the class of a stored open window, so that the same class does not end it. A negative number means none.</summary>
    public void Restore(string device, int label)
    {
        if (label >= 0)
        {
            _restored[device] = label;
        }
    }

    /// <summary>Sets or forgets the class that a device shows; true if it has changed.</summary>
    public bool Set(string device, int? label)
    {
        var former = OfOpenWindow(device);
        if (!_restored.Remove(device) && former == label)
        {
            return false;
        }

        _present.Remove(device);
        if (label is { } shown && _present.Count < settings.MostNames)
        {
            _present[device] = shown;
        }

        return ShownBy(device) != former;
    }

    /// <summary>
    /// Finds the class of a window. A window without a class gives null; it is counted and reported if the dataset should have one.
    /// </summary>
    public int? Of(SampleWindow window, TelemetryDevice device)
    {
        if (!settings.Label.IsGiven || settings.LearnsNumbers)
        {
            return null; // The dataset is only watched, or its labels are measured values.
        }

        if ((ShownBy(device.Name) ?? (settings.Label.Topic is null ? null : ShownBy(device.TopicName))) is { } shown)
        {
            return shown;
        }

        foreach (var (rule, field) in settings.Label.Rules.Zip(_ruleFields))
        {
            var mean = window.MeanOf(field);
            if (double.IsNaN(mean))
            {
                drops.Add(DropReason.NoLabel, rule.Field, $"a window has no value of '{rule.Field}', so its rule cannot decide the class");
                return null;
            }

            if (mean > (rule.Above ?? double.NegativeInfinity) && mean < (rule.Below ?? double.PositiveInfinity))
            {
                return settings.Classes.IndexOf(rule.Class);
            }
        }

        if (settings.Label.Otherwise is { } otherwise)
        {
            return settings.Classes.IndexOf(otherwise);
        }

        drops.Add(
            DropReason.NoLabel,
            settings.Label.Field ?? string.Empty,
            settings.Label switch
            {
                { Topic: { } topic } =>
                    $"a window has no class, since none has come on {topic}; publish one there, retained, or give 'label.otherwise'",
                { Field: { } name } =>
                    $"a window has no class, since '{name}' is missing or null in its messages; give 'label.otherwise' to keep such windows",
                _ => "no rule holds for a window; give 'label.otherwise' to keep such windows",
            }
        );
        return null;
    }
}
