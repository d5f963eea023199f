using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Cli.Watching;

/// <summary>What the search needs to go on at the next start of <c>watch</c>.</summary>
/// <param name="Filters">The topic filters that the user has named.</param>
/// <param name="Added">The datasets that the search has added. What a person removes from the settings is not added again.</param>
internal sealed record SearchFile(IReadOnlyList<string> Filters, List<JsonObject> Added)
{
    /// <summary>Reads the file; null if there is none.</summary>
    /// <exception cref="TopologyException">The file is damaged.</exception>
    public static SearchFile? Read(string path)
    {
        try
        {
            return File.Exists(path) && JsonNode.Parse(File.ReadAllText(path)) is { } json
                ? new(
                    [.. (json["filters"]?.AsArray() ?? []).Select(static filter => $"{filter}")],
                    [.. (json["added"]?.AsArray() ?? []).OfType<JsonObject>()]
                )
                : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            throw new TopologyException($"{path} cannot be read: {error.Message.TrimEnd('.')}; remove it, or search anew with --again");
        }
    }

    public void Write(string path)
    {
        var json = new JsonObject
        {
            ["filters"] = new JsonArray([.. Filters.Select(static filter => (JsonNode?)filter)]),
            ["added"] = new JsonArray([.. Added.Select(static dataset => dataset.DeepClone())]),
        };
        DurableFile.Write(path, new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes($"{json}\n")));
    }
}
