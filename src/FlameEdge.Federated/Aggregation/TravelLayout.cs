using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// The layout of a round's buffer: the model, followed by the optimizer's shared values. Aggregators average all values alike, so middle
/// aggregators need not know the algorithm.
/// </summary>
internal static class TravelLayout
{
    /// <summary>The buffer layout for a job's optimizer. Most optimizers send only the model.</summary>
    public static ParameterLayout Of(OptimizerSpec optimizer, ParameterLayout model) =>
        Extended(model, Optimizers.Of(optimizer).Beside?.Invoke(model) ?? []);

    /// <summary>Appends tensors to a layout. Returns the same layout if there are none.</summary>
    public static ParameterLayout Extended(
        ParameterLayout model,
        IEnumerable<(string Name, IReadOnlyList<int> Shape, ParameterKind Kind)> further
    )
    {
        var added = further.ToList();
        return added.Count == 0
            ? model
            : ParameterLayout.Of([.. model.Entries.Select(entry => (entry.Name, entry.Shape, entry.Kind)), .. added]);
    }
}
