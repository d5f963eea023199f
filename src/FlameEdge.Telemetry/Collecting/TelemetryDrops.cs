using FlameEdge.Diagnostics;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Counts what is dropped by reason and field, and reports the first of each kind.</summary>
/// <param name="dataset">The dataset's name, for the reports.</param>
/// <param name="report">Receives the reports.</param>
internal sealed class TelemetryDrops(string dataset, Action<string> report)
{
    // The number of warnings is limited, because their keys may contain text from devices.
    private const int MaxWarnings = 1024;
    private readonly Dictionary<string, long> _byReason = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _byField = new(StringComparer.Ordinal);
    private readonly HashSet<string> _warned = new(StringComparer.Ordinal);

    /// <summary>Counts by reason.</summary>
    public IReadOnlyDictionary<string, long> ByReason => new Dictionary<string, long>(_byReason, StringComparer.Ordinal);

    /// <summary>Counts by reason and field, such as <c>malformed temperature</c>.</summary>
    public IReadOnlyDictionary<string, long> ByField => new Dictionary<string, long>(_byField, StringComparer.Ordinal);

    /// <summary>Counts a drop, and reports the first drop of each reason and field.</summary>
    /// <param name="field">The affected field; empty for none.</param>
    /// <param name="why">A sentence without a full stop that describes what arrived, where, and the remedy.</param>
    /// <param name="count">How often it happened.</param>
    public void Add(DropReason reason, string field, string why, long count = 1)
    {
        var key = field.Length == 0 ? reason.Name : $"{reason.Name} {field}";
        Count(reason, key, count);
        if (!_warned.Contains(key))
        {
            Warn(key, $"{why}. It is dropped; more of the kind are counted, not reported");
        }
    }

    /// <summary>Counts an expected drop, without a report.</summary>
    public void Count(DropReason reason, long count = 1) => Count(reason, reason.Name, count);

    /// <summary>Reports a warning once for each kind.</summary>
    public void Warn(string kind, string text)
    {
        if (_warned.Count < MaxWarnings && _warned.Add(kind))
        {
            Report(text);
        }
    }

    /// <summary>Reports a text with the dataset's name.</summary>
    public void Report(string text) => report($"telemetry '{dataset}': {text}.");

    private void Count(DropReason reason, string key, long count)
    {
        if (count > 0)
        {
            FlameEdgeMeter.Drop(reason.Name, count);
            _byReason[reason.Name] = _byReason.GetValueOrDefault(reason.Name) + count;
            _byField[key] = _byField.GetValueOrDefault(key) + count;
        }
    }
}
