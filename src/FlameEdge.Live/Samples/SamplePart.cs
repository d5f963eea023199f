using System.Text.Json.Serialization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Samples;

/// <summary>Raw windows of one device on disk.</summary>
/// <param name="Level">The device as a topic level.</param>
/// <param name="Form">The meaning of the samples.</param>
/// <param name="Times">The time of each window, in milliseconds since 1970.</param>
/// <param name="Usual">The number of leading windows that came before the cause, and had no alarm.</param>
/// <param name="Rows">The samples of all windows, as little-endian floats.</param>
internal sealed record SamplePart(string Level, RowForm Form, long[] Times, int Usual, byte[] Rows);

/// <summary>What is known of a <see cref="SamplePart"/> without reading it.</summary>
/// <param name="Number">The number in its key.</param>
/// <param name="Level">The device as a topic level.</param>
/// <param name="Period">The id of its <see cref="OpenPeriod"/>.</param>
/// <param name="From">The time of its first window, in milliseconds since 1970.</param>
/// <param name="To">The time of its last window.</param>
/// <param name="Shown">The number of its windows that lie within the period.</param>
/// <param name="Bytes">The size of its document.</param>
internal sealed record SampleEntry(int Number, string Level, string Period, long From, long To, int Shown, int Bytes);

/// <summary>JSON of stored samples, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(SamplePart))]
[JsonSerializable(typeof(SampleEntry[]))]
internal sealed partial class SampleJson : JsonSerializerContext;
