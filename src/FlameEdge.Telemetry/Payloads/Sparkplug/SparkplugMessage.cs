using System.Text;
using FlameEdge.Topology.Reading;
using static FlameEdge.Telemetry.Payloads.Sparkplug.ProtobufReader;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>The payload of a Sparkplug B message. The numbers of its fields are those of the schema in Sparkplug 3.0.</summary>
internal sealed class SparkplugMessage
{
    /// <summary>
    /// The maximum payload size. A birth lists all metrics of a machine controller, so it may be larger than other messages.
    /// </summary>
    public const int LargestBytes = 1 << 20;

    /// <summary>The maximum number of metrics in one message, including those in templates.</summary>
    public const int MaxMetrics = 32_768;

    private const int DeepestTemplate = 8;

    private int _room = MaxMetrics;

    /// <summary>When it was sent, in milliseconds since 1970; 0 for unknown.</summary>
    public ulong Time { get; private set; }

    /// <summary>The sequence number <c>seq</c>; null for none. A node and its devices share one counter from 0 to 255.</summary>
    public ulong? Sequence { get; private set; }

    public List<SparkplugMetric> Metrics { get; } = [];

    /// <summary>True if the metrics are compressed into the body, which Eclipse Tahu can do.</summary>
    public bool IsCompressed { get; private set; }

    /// <summary>Reads a payload; null if it is broken or beyond the limits.</summary>
    public static SparkplugMessage? Read(ReadOnlySpan<byte> payload)
    {
        var message = new SparkplugMessage();
        return payload.Length <= LargestBytes && message.TryRead(payload) ? message : null;
    }

    // The keys and the values of a property set are two lists.
    private static ReadOnlySpan<byte> PropertyOf(ReadOnlySpan<byte> properties, ReadOnlySpan<byte> key)
    {
        var keys = 0;
        var place = -1;
        for (var reader = new ProtobufReader(properties); reader.Next(); )
        {
            if (reader.Field == (1, Wire.Bytes))
            {
                place = Ascii.EqualsIgnoreCase(reader.Bytes, key) ? keys : place;
                keys++;
            }
        }

        for (var reader = new ProtobufReader(properties); place >= 0 && reader.Next(); )
        {
            if (reader.Field == (2, Wire.Bytes) && place-- == 0)
            {
                return reader.Bytes;
            }
        }

        return [];
    }

    private static string? TextIn(ReadOnlySpan<byte> property)
    {
        for (var reader = new ProtobufReader(property); reader.Next(); )
        {
            if (reader.Field == (8, Wire.Bytes))
            {
                return Encoding.UTF8.GetString(reader.Bytes);
            }
        }

        return null;
    }

    private static ulong? CodeIn(ReadOnlySpan<byte> property)
    {
        for (var reader = new ProtobufReader(property); reader.Next(); )
        {
            if (reader.Field is (3 or 4, Wire.Varint))
            {
                return reader.Bits;
            }
        }

        return null;
    }

    private static void Take(SparkplugMetric metric, ProtobufReader reader)
    {
        switch (reader.Field)
        {
            case (1, Wire.Bytes):
                metric.Name = reader.Bytes.IsEmpty ? null : ComposedText.Of(Encoding.UTF8.GetString(reader.Bytes));
                break;
            case (2, Wire.Varint):
                metric.Alias = reader.Bits;
                break;
            case (3, Wire.Varint):
                metric.Time = reader.Bits;
                break;
            case (4, Wire.Varint):
                metric.Type = (SparkplugMetric.Types)reader.Bits;
                break;
            case (5, Wire.Varint):
                metric.IsHistorical = reader.Bits != 0;
                break;
            case (7, Wire.Varint):
                metric.IsMissing |= reader.Bits != 0;
                break;
            case (9, Wire.Bytes):
                metric.IsMissing |= CodeIn(PropertyOf(reader.Bytes, "Quality"u8)) is { } code && !QualityMarks.IsGoodCode(code);
                metric.Unit = metric.Name is null
                    ? null
                    : TextIn(PropertyOf(reader.Bytes, "engUnit"u8)) ?? TextIn(PropertyOf(reader.Bytes, "unit"u8));
                break;
            case (10 or 11 or 14, Wire.Varint) or (12, Wire.Fixed32) or (13, Wire.Fixed64):
                metric.Holder = (SparkplugMetric.Holders)reader.Field.Number;
                metric.Bits = reader.Bits;
                break;
            case (15, Wire.Bytes):
                metric.Holder = SparkplugMetric.Holders.Text;
                metric.Text = Encoding.UTF8.GetString(reader.Bytes);
                break;
            case (16, Wire.Bytes):
                metric.Holder = SparkplugMetric.Holders.Bytes;
                metric.Bytes = reader.Bytes.ToArray();
                break;
            case (17 or 18 or 19, Wire.Bytes):
                metric.Holder = SparkplugMetric.Holders.Other;
                break;
        }
    }

    private bool TryRead(ReadOnlySpan<byte> payload)
    {
        var reader = new ProtobufReader(payload);
        while (reader.Next())
        {
            if (reader.Field == (1, Wire.Varint))
            {
                Time = reader.Bits;
            }

            if (reader.Field == (3, Wire.Varint))
            {
                Sequence = reader.Bits;
            }

            IsCompressed |= reader.Field == (4, Wire.Bytes) && reader.Bytes.SequenceEqual("SPBV1.0_COMPRESSED"u8);
            if (reader.Field == (2, Wire.Bytes) && !TryAddMetric(reader.Bytes, Metrics, DeepestTemplate))
            {
                return false;
            }
        }

        return !reader.IsBroken;
    }

    private bool TryAddMetric(ReadOnlySpan<byte> bytes, List<SparkplugMetric> metrics, int depth)
    {
        if (--_room < 0 || depth < 0)
        {
            return false;
        }

        var metric = new SparkplugMetric();
        var reader = new ProtobufReader(bytes);
        while (reader.Next())
        {
            Take(metric, reader);
            if (reader.Field == (18, Wire.Bytes) && !TryReadTemplate(reader.Bytes, metric, depth - 1))
            {
                return false;
            }
        }

        metrics.Add(metric);
        return !reader.IsBroken;
    }

    // A definition only describes a template. Its members have not been measured.
    private bool TryReadTemplate(ReadOnlySpan<byte> bytes, SparkplugMetric metric, int depth)
    {
        var members = new List<SparkplugMetric>();
        var isDefinition = false;
        var reader = new ProtobufReader(bytes);
        while (reader.Next())
        {
            isDefinition |= reader.Field == (5, Wire.Varint) && reader.Bits != 0;
            if (reader.Field == (2, Wire.Bytes) && !TryAddMetric(reader.Bytes, members, depth))
            {
                return false;
            }
        }

        metric.Members = isDefinition ? null : members;
        return !reader.IsBroken;
    }
}
