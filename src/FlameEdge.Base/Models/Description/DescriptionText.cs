using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Description;

/// <summary>Writes descriptions and reports as JSON and reads them back within limits.</summary>
/// <remarks>
/// Forward the bytes that the merging worker wrote, and never serialize them again: their hash identifies the description.
/// </remarks>
internal static class DescriptionText
{
    /// <summary>The maximum size of a description or a report in bytes, the same as for a coordinator's plan.</summary>
    public const int MaxBytes = 8 << 20;

    /// <summary>The maximum number of features, and of classes.</summary>
    public const int MaxItems = 1 << 16;

    /// <summary>Longest name of a column, a class or a category's value, in characters.</summary>
    public const int MaxNameLength = 200;

    /// <summary>The maximum number of values in one category.</summary>
    public const int MaxCategoryValues = 1024;

    /// <summary>A description as UTF-8 JSON.</summary>
    public static byte[] Write(DataDescription description) =>
        JsonSerializer.SerializeToUtf8Bytes(description, DescriptionJson.Default.DataDescription);

    /// <summary>A report as UTF-8 JSON.</summary>
    public static byte[] Write(DataReport report) => JsonSerializer.SerializeToUtf8Bytes(report, DescriptionJson.Default.DataReport);

    /// <summary>The described data of a run as UTF-8 JSON, as <c>result.json</c> has it under <c>data</c>.</summary>
    public static byte[] Write(DescribedData data) => JsonSerializer.SerializeToUtf8Bytes(data, DescriptionJson.Default.DescribedData);

    /// <summary>The SHA-256 that names a description, in lower-case hexadecimal.</summary>
    public static string HashOf(ReadOnlySpan<byte> description) => Convert.ToHexStringLower(SHA256.HashData(description));

    /// <summary>Reads a description.</summary>
    /// <exception cref="PayloadException">The JSON is not a description, or exceeds a limit.</exception>
    public static DataDescription ReadDescription(ReadOnlySpan<byte> json)
    {
        var description = Read(json, DescriptionJson.Default.DataDescription);
        DescriptionLimits.Check(description);
        return description;
    }

    /// <summary>Reads a report.</summary>
    /// <exception cref="PayloadException">The JSON is not a report, or exceeds a limit.</exception>
    public static DataReport ReadReport(ReadOnlySpan<byte> json)
    {
        var report = Read(json, DescriptionJson.Default.DataReport);
        DescriptionLimits.Check(report);
        return report;
    }

    private static T Read<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
        where T : class
    {
        if (json.Length > MaxBytes)
        {
            throw new PayloadException($"a data description of {json.Length} bytes is over the limit of {MaxBytes}");
        }

        try
        {
            return JsonSerializer.Deserialize(json, type) ?? throw new PayloadException("null where a data description was expected");
        }
        catch (JsonException error)
        {
            throw new PayloadException($"not a data description: {error.Message}", error);
        }
    }
}

/// <summary>JSON of descriptions and reports, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    AllowDuplicateProperties = false
)]
[JsonSerializable(typeof(DataDescription))]
[JsonSerializable(typeof(DataReport))]
[JsonSerializable(typeof(DescribedData))]
internal sealed partial class DescriptionJson : JsonSerializerContext;
