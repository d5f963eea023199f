using FlameEdge.Models.Telemetry;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Names devices: the levels of <c>deviceLevel</c>, then the texts of <c>deviceField</c>, with a slash between them.</summary>
internal sealed class DeviceNames(TelemetrySettings settings)
{
    /// <summary>Characters of one part of a name that a message gives.</summary>
    public const int LongestPart = 100;

    private readonly int[] _levels = [.. settings.DeviceLevels];
    private readonly bool _isSparkplug = settings.Format == "sparkplug";

    /// <summary>The name as far as the topic gives it; empty where all messages are of one device.</summary>
    /// <remarks>Sparkplug's topics name their device by themselves. A node has one level less than its devices, and stands for it.</remarks>
    public string Of(string topic) => _levels switch
    {
        [] when _isSparkplug => ComposedText.Of(SparkplugTopic.Of(topic)?.Name ?? string.Empty),
        [SparkplugTopic.NodeLevel + 1] when _isSparkplug && SparkplugTopic.Of(topic) is { Device: null } own => ComposedText.Of(own.Node),
        [] => string.Empty,
        [var only] => LevelOf(topic, only),
        _ => string.Join('/', _levels.Select(level => LevelOf(topic, level))),
    };

    /// <summary>The whole name of a device. Null if the message lacks a part of it, which is counted.</summary>
    /// <param name="topic">Where the message came.</param>
    /// <param name="textOf">Gives the text of the n-th <c>deviceField</c>; null where the message has none.</param>
    /// <param name="names">Lists what the message has, for a warning.</param>
    /// <param name="faults">Takes the fault; null where it is none.</param>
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

    private static string Unfit(string field, string text) =>
        $"'{field}' holds {ReceivedText.Quote(text)}, which cannot name a device; send 1 to {LongestPart} characters that can be printed";

    private static string LevelOf(string topic, int level)
    {
        foreach (var part in topic.AsSpan().Split('/'))
        {
            if (level-- == 0)
            {
                return ComposedText.Of(topic[part]);
            }
        }

        return string.Empty;
    }
}
