using FlameEdge.Diagnostics;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Counts what is dropped by reason and field, and reports the first of each kind.</summary>
/// <param name="dataset">The dataset's name, for the reports.</param>
/// <param name="tell">Takes the reports.</param>
internal sealed class TelemetryDrops(string dataset, Action<string> tell)
{
    private readonly Dictionary<string, long> byReason = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> byField = new(StringComparer.Ordinal);
    private readonly HashSet<string> warned = new(StringComparer.Ordinal);

    /// <summary>Counts by reason.</summary>
    public IReadOnlyDictionary<string, long> ByReason => new Dictionary<string, long>(byReason, StringComparer.Ordinal);

    /// <summary>Counts by reason and field, such as <c>malformed temperature</c>.</summary>
    public IReadOnlyDictionary<string, long> ByField => new Dictionary<string, long>(byField, StringComparer.Ordinal);

    /// <summary>Counts something that is dropped.</summary>
    /// <param name="reason">One of a few words.</param>
    /// <param name="field">The field it is about; empty for none.</param>
    /// <param name="why">What came, where, and the remedy: a sentence without its full stop.</param>
    /// <param name="count">How often it happened.</param>
    public void Add(string reason, string field, string why, long count = 1)
    {
        FlameEdgeMeter.Drop(reason, count);
        var key = field.Length == 0 ? reason : $"{reason} {field}";
        byReason[reason] = byReason.GetValueOrDefault(reason) + count;
        byField[key] = byField.GetValueOrDefault(key) + count;
        Warn(key, $"{why}. It is dropped; more of the kind are counted, not reported");
    }

    /// <summary>Reports something once.</summary>
    public void Warn(string kind, string text)
    {
        if (warned.Add(kind))
        {
            tell($"telemetry '{dataset}': {text}.");
        }
    }
}
