using System.Text;
using FlameEdge.JobFile.Reading;
using Google.Protobuf;
using Google.Protobuf.Collections;
using static FlameEdge.Telemetry.Payloads.Sparkplug.SparkplugMetric;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>The payload of a Sparkplug B message. <c>wire.proto</c> has its fields.</summary>
internal sealed class SparkplugMessage
{
    /// <summary>
    /// The maximum payload size. A birth lists all metrics of a machine controller, so it may be larger than other messages.
    /// </summary>
    public const int LargestBytes = 1 << 20;

    /// <summary>The maximum number of metrics in one message, including those in templates.</summary>
    public const int MaxMetrics = 32_768;

    private const int DeepestTemplate = 8;

    // Parsed properties can take forty times their size.
    private const int LargestPropertyBytes = 1 << 17;

    private static readonly MessageParser<WirePayload> s_parser = WirePayload.Parser.WithDiscardUnknownFields(true);
    private static readonly MessageParser<WireProperties> s_properties = WireProperties.Parser.WithDiscardUnknownFields(true);

    /// <summary>When it was sent, in milliseconds since 1970; 0 for unknown.</summary>
    public ulong Time { get; private set; }

    /// <summary>The sequence number <c>seq</c>; null for none. A node and its devices share one counter from 0 to 255.</summary>
    public ulong? Sequence { get; private set; }

    public List<SparkplugMetric> Metrics { get; private set; } = [];

    /// <summary>True if the metrics are compressed into the body, which Eclipse Tahu can do.</summary>
    public bool IsCompressed { get; private set; }

    /// <summary>Reads a payload; null if it is broken or beyond the limits.</summary>
    public static SparkplugMessage? Read(ReadOnlySpan<byte> payload)
    {
        if (payload.Length > LargestBytes)
        {
            return null;
        }

        try
        {
            WireMetric.Room = MaxMetrics;
            var wire = s_parser.ParseFrom(payload);
            return new()
            {
                Time = wire.Time,
                Sequence = wire.HasSequence ? wire.Sequence : null,
                Metrics = MetricsOf(wire.Metrics, DeepestTemplate),
                IsCompressed = wire.BodyKind.Span.SequenceEqual("SPBV1.0_COMPRESSED"u8),
            };
        }
        catch (Exception error) when (error is InvalidProtocolBufferException or InvalidDataException)
        {
            return null;
        }
    }

    private static List<SparkplugMetric> MetricsOf(RepeatedField<WireMetric> wires, int depth) =>
        [.. wires.Select(wire => MetricOf(wire, depth))];

    private static SparkplugMetric MetricOf(WireMetric wire, int depth)
    {
        if (depth < 0 || wire.Properties.Length > LargestPropertyBytes)
        {
            throw new InvalidDataException("A metric is nested too deeply, or has too many properties.");
        }

        var properties = wire.HasProperties ? s_properties.ParseFrom(wire.Properties) : null;
        return new()
        {
            Name = wire.Name.IsEmpty ? null : ComposedText.Of(wire.Name.ToStringUtf8()),
            Alias = wire.HasAlias ? wire.Alias : null,
            Time = wire.Time,
            Type = (Types)wire.Type,
            IsHistorical = wire.IsHistorical,
            IsMissing = wire.IsNull || IsBad(PropertyOf(properties, "Quality"u8)),
            Unit = wire.Name.IsEmpty ? null : TextIn(PropertyOf(properties, "engUnit"u8)) ?? TextIn(PropertyOf(properties, "unit"u8)),
            Holder = (Holders)Math.Min((int)wire.HolderCase, (int)Holders.Other),

            // At most one of these is set.
            Bits = wire.Narrow | wire.Wide | wire.FloatBits | wire.DoubleBits | wire.Truth,
            Text = wire.HasText ? wire.Text.ToStringUtf8() : null,
            Bytes = wire.HasArray ? wire.Array.ToByteArray() : [],

            // A definition only describes a template. Its members have not been measured.
            Members = wire.Template is { IsDefinition: false } template ? MetricsOf(template.Members, depth - 1) : null,
        };
    }

    private static bool IsBad(WireProperty? quality) =>
        quality is { HasNarrow: true } or { HasWide: true } && !QualityMarks.IsGoodCode(quality.Narrow | quality.Wide);

    private static string? TextIn(WireProperty? property) => property is { HasText: true } ? property.Text.ToStringUtf8() : null;

    // The keys and the values of a property set are two lists.
    private static WireProperty? PropertyOf(WireProperties? properties, ReadOnlySpan<byte> key)
    {
        for (var index = (properties?.Keys.Count ?? 0) - 1; properties is not null && index >= 0; index--)
        {
            if (Ascii.EqualsIgnoreCase(properties.Keys[index].Span, key))
            {
                return properties.Values.ElementAtOrDefault(index);
            }
        }

        return null;
    }
}
