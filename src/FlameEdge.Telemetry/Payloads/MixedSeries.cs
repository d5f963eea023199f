using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Warns if values of several sensors are read as one field of one device. Each cause is reported once.</summary>
/// <param name="fields">The fields in order; null for one that has a topic of its own.</param>
internal sealed class MixedSeries(TelemetrySettings settings, string?[] fields)
{
    // Further devices are not checked, because the first ones already reveal wrong settings.
    private const int MaxDevices = 256;
    private const int MaxIds = 256;
    private readonly Dictionary<string, string?[]> _topics = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string?[]> _sources = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<string>> _ids = new(StringComparer.Ordinal);
    private readonly bool[] _isWarned = new bool[fields.Length];
    private bool _checksTopics = settings.Filter.AsSpan().ContainsAny('+', '#');
    private int _idsLeft = settings.DeviceFields.Count == 0 ? MaxIds : 0;

    /// <summary>True during the first messages, while <see cref="NoteId"/> compares them.</summary>
    public bool ChecksIds => _idsLeft > 0;

    /// <summary>Records the topic on which a device's fields arrive, and warns if it changes.</summary>
    public void NoteTopic(string device, string topic, Reading reading, PayloadFaults faults)
    {
        if (!_checksTopics || KnownOf(_topics, device) is not { } known)
        {
            return;
        }

        for (var field = 0; field < known.Length && _checksTopics; field++)
        {
            if (reading.Values[field] is not null && (known[field] ??= topic) is var first && first != topic)
            {
                WarnOfTopics(first, topic, faults);
            }
        }
    }

    /// <summary>Records the name of the item, record or line from which a field was read.</summary>
    /// <returns>The field's earlier source, if that was different; else null. It is returned only once for each field.</returns>
    public string? OtherSource(string device, int field, string source)
    {
        if (_isWarned[field] || KnownOf(_sources, device) is not { } known)
        {
            return null;
        }

        known[field] ??= ReceivedText.Key(source);
        _isWarned[field] = known[field] != ReceivedText.Key(source);
        return _isWarned[field] ? known[field] : null;
    }

    /// <summary>
    /// Records a message's id, which is null if it has none. An id that recurs after a different one is not a message number.
    /// </summary>
    public void NoteId(string device, (string Key, string Text)? id, PayloadFaults faults)
    {
        _idsLeft--;
        if (id is not var (key, text) || key == settings.Burst?.Part || key == settings.Burst?.Id)
        {
            return;
        }

        var seen = _ids.GetValueOrDefault(device) ?? (_ids[device] = []);
        text = ReceivedText.Key(text);
        if (seen.Contains(text) && seen[^1] != text)
        {
            _idsLeft = 0;
            faults.Warn(
                "ids of one device",
                $"messages with {ReceivedText.Quote(text)} and {ReceivedText.Quote(seen[^1])} in '{key}' count as one device. "
                    + $"If they come from different sensors, set 'deviceField' to \"{key}\". "
                    + "If they are different quantities, write the name and a dot before the field"
            );
        }

        seen.Add(text);
    }

    private void WarnOfTopics(string first, string second, PayloadFaults faults)
    {
        var one = first.Split('/');
        var other = second.Split('/');
        var differing = Enumerable
            .Range(0, Math.Max(one.Length, other.Length))
            .Where(level => one.ElementAtOrDefault(level) != other.ElementAtOrDefault(level))
            .ToList();
        if (differing.TrueForAll(level => IsOfMeasurement(level, other)))
        {
            return;
        }

        var levels = differing.Union(settings.DeviceLevels).Order().ToList();
        var value = levels.Count == 1 ? $"{levels[0]}" : $"[{string.Join(", ", levels)}]";
        _checksTopics = false;
        faults.Warn(
            "topics of one device",
            $"the topics {ReceivedText.QuoteWhole(first)} and {ReceivedText.QuoteWhole(second)} count as one device, "
                + $"and their values are mixed. If they are different devices, set 'deviceLevel' to {value}"
        );
    }

    private bool IsOfMeasurement(int level, string[] levels) =>
        level == settings.Burst?.PartLevel
        || level == settings.Burst?.IdLevel
        || (settings.HasDevices && level < levels.Length && OneTimeIds.MayBe(levels[level]));

    private string?[]? KnownOf(Dictionary<string, string?[]> byDevice, string device) =>
        byDevice.GetValueOrDefault(device) ?? (byDevice.Count < MaxDevices ? byDevice[device] = new string?[fields.Length] : null);
}
