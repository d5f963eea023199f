using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Models.Description;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>An event that describes the data that a worker learns from.</summary>
/// <param name="Event">Always <c>data</c>.</param>
/// <param name="Worker">Name of the worker.</param>
/// <param name="Rows">Number of its rows.</param>
/// <param name="Classes">Number of rows of each class.</param>
/// <param name="Features">Columns that it learns from.</param>
/// <param name="LeftOut">Columns that it does not learn from, with the reason.</param>
internal sealed record DataEvent(
    string Event,
    string Worker,
    long Rows,
    IReadOnlyDictionary<string, long> Classes,
    IReadOnlyList<string> Features,
    IReadOnlyDictionary<string, string> LeftOut
)
{
    // Events have the same size limit as FlameEdge's retained messages.
    private const int MaxBytes = 4096;

    /// <summary>The event, with as many names as fit.</summary>
    public static JobEvent Of(WorkerId worker, DataReport report, DataDescription? description)
    {
        var features = description?.Features.Select(feature => feature.Input).ToList()
            ?? [.. report.Columns.Select(column => column.Input)];
        for (var most = Math.Max(report.Classes.Count, Math.Max(features.Count, report.LeftOut.Count)); ; most /= 2)
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(
                new DataEvent(
                    "data",
                    worker.Value,
                    report.Rows,
                    report.Classes.Take(most).ToDictionary(found => found.Name, found => found.Rows, StringComparer.Ordinal),
                    [.. features.Take(most)],
                    report.LeftOut.Take(most).ToDictionary(StringComparer.Ordinal)
                ),
                DataEventJson.Default.DataEvent
            );
            if (json.Length <= MaxBytes || most == 0)
            {
                return new JobEvent(json);
            }
        }
    }
}

/// <summary>Source-generated JSON for data events.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(DataEvent))]
internal sealed partial class DataEventJson : JsonSerializerContext;
