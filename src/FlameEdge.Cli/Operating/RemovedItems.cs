using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>Warns of the datasets, sensors and monitors that a new configuration removes.</summary>
internal static class RemovedItems
{
    /// <summary>Writes the warnings for one agent.</summary>
    /// <param name="before">The configuration that was posted before.</param>
    /// <param name="json">The new text.</param>
    /// <param name="report">The agent's report on the new text; null if it has not answered.</param>
    /// <param name="error">Receives the warnings.</param>
    public static void Warn(PostedConfig before, byte[] json, ConfigReport? report, TextWriter error)
    {
        var old = RootOf(before.Json.Span);
        var next = RootOf(json);

        // Only the agent knows its local lists. Removals from posted lists are found by comparing the two texts, even if the agent is
        // offline or does not report them.
        var posted = NamedItems
            .AllOf(list => next?[list] is null ? null : old?[list])
            .Except(NamedItems.AllOf(list => next?[list]), StringComparer.Ordinal);
        string[] removed = [.. report?.Removed ?? posted];
        if (removed.Length > 0)
        {
            var names = PlainText.Of(string.Join(", ", removed));
            error.WriteLine($"warning: {before.Agent}: this removes {names}. To change one item only, write --set LIST.NAME.KEY=VALUE");
        }

        foreach (var list in ItemKey.Lists.Where(list => report is null && old?[list] is null && next?[list] is not null))
        {
            error.WriteLine($"warning: {before.Agent}: '{list}' replaces the gateway's own list. Its log will name removed items");
        }
    }

    private static SpecMapping? RootOf(ReadOnlySpan<byte> json) =>
        json.IsEmpty ? null : JsonSpecReader.Read(json, "config", new SpecProblems()) as SpecMapping;
}
