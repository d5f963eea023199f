using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Control.Profiles;

/// <summary>Reads a profile of either kind.</summary>
internal static class ProfileFile
{
    private const int LargestBytes = 64 << 10;

    /// <exception cref="TopologyException">
    /// The file is missing, of another kind, or does not keep to its schema; the message names the key.
    /// </exception>
    public static T Read<T>(string path, string kind, JsonTypeInfo<T> type, Func<T, IEnumerable<string>> problemsOf, string schema)
        where T : class
    {
        T? profile;
        try
        {
            if (new FileInfo(path) is { Exists: true, Length: > LargestBytes })
            {
                throw new TopologyException($"{path} is not a firmware profile: it is larger than {LargestBytes >> 10} KB");
            }

            var text = JsonFile.ReadStrict(path);
            RequireKind(path, kind, text);
            JsonKeys.RequireKnown(text, type);
            profile = JsonKeys.Read(text, type);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new TopologyException(
                $"{path} is not a firmware profile: {error.Message.ReplaceLineEndings(" ")} {schema} lists its keys.",
                error
            );
        }

        var problems = profile is null ? ["the file holds only null"] : problemsOf(profile).ToArray();
        return problems.Length == 0
            ? profile! // A null profile counts as a problem, so it is not null here.
            : throw new TopologyException(
                $"{path} is not a firmware profile: {string.Join("; ", problems)}. {schema} lists what its keys may be."
            );
    }

    // Checked first, so that a profile of the wrong kind is not reported as many unknown keys.
    private static void RequireKind(string path, string kind, byte[] text)
    {
        using var json = JsonDocument.Parse(text);
        if (
            json.RootElement.ValueKind == JsonValueKind.Object
            && json.RootElement.TryGetProperty("kind", out var found)
            && found.ValueKind == JsonValueKind.String
            && !found.ValueEquals(kind)
        )
        {
            throw new TopologyException(
                $"{path} is a profile of kind {found.GetString()}, but one of kind {kind} is needed here; a sensor runs no agent"
            );
        }
    }
}

/// <summary>Source-generated JSON for profiles. An unknown key is an error, because it could be a limit that would be ignored.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    NumberHandling = JsonNumberHandling.AllowReadingFromString,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(FirmwareProfile))]
[JsonSerializable(typeof(SensorProfile))]
internal sealed partial class ProfileJson : JsonSerializerContext;
