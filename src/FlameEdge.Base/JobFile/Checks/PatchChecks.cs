using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Rejects the settings of Canoe that do not work with an own network.</summary>
internal static class PatchChecks
{
    // They choose how a specialist is cut from known layers, or ask for help that a patch cannot give.
    private static readonly string[] s_ofLayers =
    [
        "units",
        "significance",
        "alignedDeltas",
        "scatteredWeights",
        "averaging",
        "asksToRefresh",
        "refreshedValues",
        "borrowAtRise",
    ];

    public static void Check(GraphIndex graph)
    {
        // A stored stream brings its own model, and LiveChecks reports a live site.
        if (
            graph.Job is not { Model: { IsPatched: true } model, Canoe: { Stream: null, IsLive: false }, Root: SpecMapping root }
            || root["canoe"] is not SpecMapping canoe
            || !graph.Roles.Any(role => graph.TagsOf(role).Contains(FunctionTags.Exchange))
        )
        {
            return;
        }

        const string Instead = "write model: { kind: mlp, hidden: [64, 32] }";
        if (graph.Job.Canoe.Value is not null)
        {
            graph.Problems.Add(root["model"] ?? root, $"canoe: a model of kind {model.Kind} learns only classes. For a value, {Instead}");
        }

        foreach (var key in s_ofLayers)
        {
            if (canoe[key] is { } node)
            {
                graph.Problems.Add(node, $"canoe: {key} does not work with a model of kind {model.Kind}; remove it, or {Instead}");
            }
        }
    }
}
