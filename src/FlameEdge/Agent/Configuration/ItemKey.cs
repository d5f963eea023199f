using System.Text;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>A key that names one item of a list, or a key in that item, such as <c>monitors.presses.model</c>.</summary>
/// <param name="List">The list: <c>monitors</c>.</param>
/// <param name="Name">The item: <c>presses</c>.</param>
/// <param name="Inner">The path in the item; empty for the whole item.</param>
internal sealed record ItemKey(string List, string Name, IReadOnlyList<string> Inner)
{
    // No valid item is nested deeper. The limit bounds the recursion, which has one call per step.
    private const int MaxSteps = 8;

    /// <summary>The lists whose items have names.</summary>
    public static IReadOnlyList<string> Lists { get; } = ["datasets", "telemetry", "monitors"];

    /// <summary>The path of the item itself.</summary>
    public string Item => $"{List}.{Name}";

    /// <summary>Reads a path. Returns null if it is not in one of these lists.</summary>
    public static ItemKey? Of(string path) =>
        path.Split('.') is [var list, var name, .. var inner] steps
        && steps.Length <= MaxSteps
        && Lists.Contains(list)
        && !steps.Contains("")
            ? new(list, name, inner)
            : null;

    /// <summary>The key that holds an item's name.</summary>
    public static string NameKeyOf(string list) => list == "monitors" ? "dataset" : "name";

    /// <summary>Reads the value of an option: as JSON if it is JSON, else as text.</summary>
    /// <param name="text">The text after the equals sign.</param>
    /// <param name="place">The option, for messages.</param>
    /// <param name="problems">Receives the syntax errors of a list or a mapping.</param>
    public static SpecNode? ValueOf(string text, string place, SpecProblems problems)
    {
        var isTree = text is ['[' or '{', ..];
        var found = isTree ? problems : new SpecProblems();
        var node = JsonSpecReader.Read(Encoding.UTF8.GetBytes(text), place, found);
        return isTree || (node is not null && found.IsEmpty) ? node : new SpecScalar(new SpecPosition(place), text, isQuoted: true);
    }
}
