using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.JobFile.Reading;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Models.Telemetry;

/// <summary>The result of reading the section <c>telemetry</c>.</summary>
/// <param name="Sources">The valid datasets.</param>
/// <param name="Refused">The rejected datasets, each with its invalid key.</param>
internal sealed record TelemetryReading(IReadOnlyList<TelemetrySettings> Sources, IReadOnlyList<TelemetryRefusal> Refused)
{
    /// <summary>The maximum number of datasets. Further ones are rejected.</summary>
    public const int MaximumCount = 32;

    /// <summary>Reads the list. Errors are returned in the result, and an invalid item does not affect the others.</summary>
    public static TelemetryReading Read(ReadOnlySpan<byte> json)
    {
        try
        {
            return Read(SettingsItem.Parse(json));
        }
        catch (JsonException error)
        {
            return new([], [new("telemetry", error.Message.TrimEnd('.'))]);
        }
    }

    /// <param name="name">The name in messages of the list's only item; by default items are numbered.</param>
    internal static TelemetryReading Read(SpecNode list, string? name = null)
    {
        if (SettingsItem.AllOf(list, index => name ?? $"telemetry[{index}]") is not { } items)
        {
            return new([], [new(SettingsItem.ProblemOf(list, "telemetry", "it must be a list of datasets"))]);
        }

        var sources = new List<TelemetrySettings>();
        var refused = new List<TelemetryRefusal>();
        foreach (var (index, item) in items.Index())
        {
            if (index >= MaximumCount)
            {
                item.Report([(string.Empty, $"an agent collects at most {MaximumCount} datasets")]);
            }
            else if (TelemetryKeys.Read(item.Value) is { } settings)
            {
                item.Report(TelemetryChecks.Of(settings));
                if (item.Problems.Count == 0 && sources.Exists(other => other.Name == settings.Name))
                {
                    item.Report([("name", $"'{settings.Name}' is taken by another item")]);
                }

                sources.AddRange(item.Problems.Count == 0 ? [settings] : []);
            }

            refused.AddRange(item.Problems.Select(static problem => new TelemetryRefusal(problem)));
        }

        return new(sources, refused);
    }
}

/// <summary>An invalid key in a dataset's settings.</summary>
/// <param name="Key">Its path, such as <c>telemetry[0].window.samples</c>.</param>
/// <param name="Why">What is wrong and what would be right.</param>
internal sealed record TelemetryRefusal(string Key, string Why)
{
    internal TelemetryRefusal(SpecProblem problem)
        : this(problem.Key, problem.Why) => Text = SettingsItem.TextOf(problem);

    /// <summary>The whole message, with the line and the column if they are known.</summary>
    internal string Text { get; } = $"{Key}: {Why}";
}

/// <summary>JSON of the settings, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    NumberHandling = JsonNumberHandling.AllowReadingFromString
)]
[JsonSerializable(typeof(TelemetrySettings))]
internal sealed partial class TelemetryJson : JsonSerializerContext;
