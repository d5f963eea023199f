using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Telemetry;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Models.Telemetry;

/// <summary>The result of reading the section <c>telemetry</c>.</summary>
/// <param name="Sources">The valid datasets.</param>
/// <param name="Refused">The rejected datasets, each with its invalid key.</param>
public sealed record TelemetryReading(IReadOnlyList<TelemetrySettings> Sources, IReadOnlyList<TelemetryRefusal> Refused)
{
    /// <summary>The maximum number of datasets. Further ones are rejected.</summary>
    public const int MaximumCount = 32;

    /// <summary>Reads the list. Errors are returned in the result, and an invalid item does not affect the others.</summary>
    public static TelemetryReading Read(ReadOnlySpan<byte> json)
    {
        var sources = new List<TelemetrySettings>();
        var refused = new List<TelemetryRefusal>();
        try
        {
            using var document = JsonDocument.Parse(JsonFile.ToStrict(json));
            if (document.RootElement.ValueKind != JsonValueKind.Array)
            {
                return new([], [new("telemetry", "it must be a list of datasets")]);
            }

            var index = 0;
            foreach (var item in document.RootElement.EnumerateArray())
            {
                ReadItem(item, $"telemetry[{index}]", index++, sources, refused);
            }
        }
        catch (JsonException error)
        {
            refused.Add(new("telemetry", error.Message.TrimEnd('.')));
        }

        return new(sources, refused);
    }

    private static void ReadItem(JsonElement item, string key, int index, List<TelemetrySettings> sources, List<TelemetryRefusal> refused)
    {
        if (index >= MaximumCount)
        {
            refused.Add(new(key, $"an agent collects at most {MaximumCount} datasets"));
            return;
        }

        try
        {
            var settings = item.Deserialize(TelemetryJson.Default.TelemetrySettings);
            TelemetryRefusal[] problems = settings is null
                ? [new(key, "it must be an object")]
                : [.. TelemetryChecks.Of(settings).Select(problem => new TelemetryRefusal($"{key}.{problem.Key}", problem.Why))];
            // Null settings count as a problem, so these are not null.
            if (problems.Length == 0 && sources.Exists(other => other.Name == settings!.Name))
            {
                problems = [new($"{key}.name", $"'{settings!.Name}' is taken by another item")];
            }

            refused.AddRange(problems);
            if (problems.Length == 0)
            {
                sources.Add(settings!); // Null settings count as a problem, so these are not null.
            }
        }
        catch (JsonException error)
        {
            var path = error.Path?.TrimStart('$');
            var value = path is ['.', ..] && new JsonPath(path[1..]).Find(item) is { } found ? $" {found.GetRawText()}" : string.Empty;
            refused.Add(new($"{key}{path}", $"its value{value} is of the wrong kind"));
        }
    }
}

/// <summary>An invalid key in a dataset's settings.</summary>
/// <param name="Key">Its path, such as <c>telemetry[0].window.samples</c>.</param>
/// <param name="Why">What is wrong and what would be right.</param>
public sealed record TelemetryRefusal(string Key, string Why);

/// <summary>JSON of the settings, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    NumberHandling = JsonNumberHandling.AllowReadingFromString
)]
[JsonSerializable(typeof(TelemetrySettings))]
internal sealed partial class TelemetryJson : JsonSerializerContext;
