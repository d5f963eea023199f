using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Channels;
using FlameEdge.Files;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>JSON of the messages about certificates, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    AllowDuplicateProperties = false,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(CertificateNote))]
[JsonSerializable(typeof(CertificateAnswer))]
internal sealed partial class RenewalJson : JsonSerializerContext
{
    // The longest reason that FlameEdge writes fits, and a note that quotes it stays within the size limit of retained messages.
    private const int MaxTextLength = 400;

    /// <summary>Reads a message; null if it is of another kind, malformed or too long.</summary>
    public static T? Read<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> kind)
        where T : class => json.Length <= BulletinTopic.MaximumRetainedBytes ? kind.TryRead(json) : null;

    /// <summary>A text from a message, cut and made safe for logs and terminals.</summary>
    public static string Plain(string text) =>
        string.Concat(text.Take(MaxTextLength).Select(static letter => letter is >= ' ' and <= '~' ? letter : '?'));
}
