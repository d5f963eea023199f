using System.Text;
using FlameEdge.Telemetry.Media;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Detects the format of a message that could not be read in the dataset's format.</summary>
internal static class OtherFormat
{
    /// <summary>A text that names the detected format and the setting for it. Null if it is the dataset's format, or is unknown.</summary>
    public static string? Advice(string format, string topic, ReadOnlySpan<byte> payload)
    {
        var (name, value) = payload.TrimStart(" \t\r\n"u8) switch
        {
            { Length: 0 } => (null, format),
            _ when MediaSigns.FormatOf(payload) is { } found => (found == SampleFormats.Sound ? "a sound clip" : "a picture", found),
            [(byte)'{', ..] or [(byte)'[', .., (byte)']'] => ("JSON", "json"),
            _ when SparkplugTopic.Of(topic) is not null => ("Sparkplug B", "sparkplug"),
            _ when IsInflux(payload) => ("Influx line protocol", "influx"),
            _ => (null, format),
        };
        return value == format ? null : $"a message is {name}, but 'format' is {format}; set 'format' to {value}";
    }

    private static bool IsInflux(ReadOnlySpan<byte> payload)
    {
        if (payload.Length > PayloadReader.LargestBytes || !payload.Contains((byte)'='))
        {
            return false;
        }

        var text = Encoding.UTF8.GetString(payload).Trim('\0');
        var at = 0;
        return InfluxLine.SkipToLine(text, ref at)
            && InfluxLine.Read(text, ref at) is { } line
            && line.Fields.Exists(static field => field.Number is not null);
    }
}
