using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Telemetry;

namespace FlameEdge.Models.Telemetry;

/// <summary>How a field is made of what a gateway sends, such as registers, hexadecimal text or packed samples.</summary>
public sealed class TelemetryDecoding
{
    /// <summary>
    /// The path to read, if it is not the field's name. A list joins up to four registers of 16 bits, the highest first. With
    /// <c>samples</c>, <c>$</c> is a message that holds only bytes.
    /// </summary>
    [JsonConverter(typeof(TextOrListConverter))]
    public List<string> From { get; set; } = [];

    /// <summary>
    /// The type of samples that come as base64 or as bytes: <c>int8</c>, <c>uint8</c>, <c>int16</c>, <c>uint16</c>, <c>int24</c>,
    /// <c>int32</c>, <c>uint32</c>, <c>float32</c> or <c>float64</c>. Add <c>be</c> if the highest byte comes first: <c>int16be</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Samples { get; set; }

    /// <summary>The number of axes whose <c>samples</c> alternate, such as 3 for x, y, z, x, y, z. By default 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Axes { get; set; }

    /// <summary>The field's place among the <c>axes</c>, counted from 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Axis { get; set; }

    /// <summary>True if the text is hexadecimal, such as <c>01E9</c>.</summary>
    public bool Hex { get; set; }

    /// <summary>The lowest and the highest bit of the value, such as <c>[2, 15]</c>; at most 64 bits. Bit 0 is the last one.</summary>
    public List<int> Bits { get; set; } = [];

    /// <summary>The meaning of the bits: <c>unsigned</c>, <c>signed</c>, or <c>float</c> for 32 or 64 bits.</summary>
    public string Type { get; set; } = "unsigned";

    /// <summary>Numbers that mean a missing value. They are compared before <c>scale</c> and <c>offset</c>.</summary>
    public List<double> Missing { get; set; } = [];

    /// <summary>The number is multiplied by this.</summary>
    public double Scale { get; set; } = 1;

    /// <summary>This is added at the end.</summary>
    public double Offset { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
