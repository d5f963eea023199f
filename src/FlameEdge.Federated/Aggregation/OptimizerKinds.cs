using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation;

/// <summary>Adds optimizers of your own.</summary>
public static class OptimizerKinds
{
    /// <summary>Gives an optimizer a name in job files: <c>optimizer: { kind: my-optimizer, rate: 0.1 }</c>.</summary>
    /// <param name="owner">The catalog of roles or of kinds that gets the optimizer.</param>
    /// <param name="kind">The optimizer's name in job files.</param>
    /// <param name="server">Creates the server's optimizer from its settings and the model's layout.</param>
    public static T AddOptimizer<T>(this T owner, string kind, Func<KindSettings, ParameterLayout, IServerOptimizer> server)
        where T : IKindOwner
    {
        owner.Kinds.Add(BuiltInKinds.Optimizer, kind, server, settings => server(settings, Smallest));
        return owner;
    }

    // Settings are checked with this layout before any model is known.
    private static ParameterLayout Smallest => ParameterLayout.Of([("weight", (IReadOnlyList<int>)[1], ParameterKind.Trainable)]);
}
