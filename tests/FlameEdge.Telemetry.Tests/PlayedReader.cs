using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Tests.Telemetry;

/// <summary>One reader through several messages, with all that it has reported.</summary>
internal sealed class PlayedReader(TelemetrySettings settings)
{
    private readonly PayloadReader _reader = new(settings);

    /// <summary>The faults of the last message.</summary>
    public PayloadFaults Last { get; private set; } = new();

    /// <summary>The warnings of all messages.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>The only fault of the last message, which is counted once.</summary>
    public (string Field, string Why) Fault
    {
        get
        {
            var (name, count, why) = Assert.Single(Last.All);
            Assert.Equal(1, count);
            return (name, why);
        }
    }

    /// <summary>A reader of these keys, which must be accepted, beside a name and a window.</summary>
    public static PlayedReader Of(string keys)
    {
        var reading = SettingsOf(keys);
        Assert.Empty(reading.Refused);
        return new(reading.Sources[0]);
    }

    public static TelemetryReading SettingsOf(string keys)
    {
        var filter = keys.Contains("\"filter\"", StringComparison.Ordinal) ? string.Empty : "\"filter\":\"a/b\",";
        return TelemetryReading.Read(Encoding.UTF8.GetBytes($$"""[{"name":"x","window":{"samples":1},{{filter}}{{keys}}}]"""));
    }

    public IReadOnlyList<TelemetrySamples> Read(string payload, string topic = "a/b") => Read(Encoding.UTF8.GetBytes(payload), topic);

    public IReadOnlyList<TelemetrySamples> Read(byte[] payload, string topic = "a/b")
    {
        Last = new();
        var samples = _reader.Read(topic, payload, Last);
        Warnings.AddRange(Last.Warnings.Select(static warning => warning.Text));
        return samples;
    }

    /// <summary>Each sample as <c>device@seconds: values</c>, with a dash for an absent field.</summary>
    public string[] Show(string payload, string topic = "a/b") => Show(Encoding.UTF8.GetBytes(payload), topic);

    public string[] Show(byte[] payload, string topic = "a/b") => [.. Read(payload, topic).Select(Show)];

    private static string Show(TelemetrySamples samples)
    {
        var values = samples.Fields.Select((values, field) => samples.Absent?[field] == true ? "-" : string.Join(',', values));
        var head = $"{samples.Device}{(samples.TimeSeconds is { } seconds ? $"@{Math.Round(seconds, 3)}" : string.Empty)}";
        return $"{head}{(head.Length == 0 ? string.Empty : ": ")}{string.Join(' ', values)}";
    }
}
