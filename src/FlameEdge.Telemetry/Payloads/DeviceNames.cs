using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads.Sparkplug;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Builds device names from the levels of <c>deviceLevel</c> and the texts of <c>deviceField</c>, joined by slashes.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class DeviceNames(TelemetrySettings settings)
{
    /// <summary>The maximum length, in characters, of a name part that comes from a message.</summary>
    public const int LongestPart = 100;

    // Names are cached, because splitting a topic takes as long as reading a small message.
    private readonly Dictionary<string, string> _known = new(StringComparer.Ordinal);
    private readonly int[] _levels = [.. settings.DeviceLevels];
    private readonly bool _isSparkplug = settings.Format == "sparkplug";

    /// <summary>The part of the name that comes from the topic; empty if all messages belong to one device.</summary>
    /// <remarks>Sparkplug topics name their sender. A node's topics have no device level, so the node's name is used.</remarks>
    public string Of(string topic)
    {
        if (!_known.TryGetValue(topic, out var name))
        {
            if (_known.Count == settings.MostNames)
            {
                _known.Clear();
            }

            _known[topic] = name = NameIn(topic);
        }

        return name;
    }

    /// <summary>The full name of a device. If the message lacks a part of it, counts a fault and returns null.</summary>
    /// <param name="textOf">Gives the text of the n-th <c>deviceField</c>; null if the message lacks that field.</param>
    /// <param name="names">Lists the fields of the message, for a warning.</param>
    /// <param name="faults">Receives the fault; null if a missing name is not a fault.</param>
    public string? Of(string topic, Func<int, string?> textOf, Func<IEnumerable<string>> names, PayloadFaults? faults)
    {
        var name = _levels.Length == 0 ? null : Of(topic);
        for (var index = 0; index < settings.DeviceFields.Count; index++)
        {
            var field = settings.DeviceFields[index];
            var text = textOf(index)?.Trim();
            if (text is not { Length: > 0 and <= LongestPart } || text.Any(char.IsControl))
            {
                faults?.Add(field, () => text is null ? AbsentField.Explain(field, names()) : Unfit(field, text));
                return null;
            }

            name = name is null ? ComposedText.Of(text) : $"{name}/{ComposedText.Of(text)}";
        }

        return name;
    }

    private string NameIn(string topic) =>
        _levels switch
        {
            [] when _isSparkplug => ComposedText.Of(SparkplugTopic.Of(topic)?.Name ?? string.Empty),
            [SparkplugTopic.NodeLevel + 1] when _isSparkplug && SparkplugTopic.Of(topic) is { Device: null } own => ComposedText.Of(
                own.Node
            ),
            _ => ComposedText.Of(string.Join('/', _levels.Select(level => topic.Split('/').ElementAtOrDefault(level)))),
        };

    private static string Unfit(string field, string text) =>
        $"'{field}' holds {ReceivedText.Quote(text)}, which cannot name a device; send 1 to {LongestPart} characters that can be printed";
}
