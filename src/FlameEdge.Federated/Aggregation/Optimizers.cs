using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation.Corrections;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation;

/// <summary>The table of optimizers that jobs can name. Each entry holds all that a round needs to use the optimizer.</summary>
internal static class Optimizers
{
    private static readonly Dictionary<string, Optimizer> s_kinds = new(StringComparer.Ordinal)
    {
        ["fedavg"] = new(static (spec, layout) => new FedAvg(layout, spec.Rate ?? 1)) { IsMean = true },
        ["fedavgm"] = new(static (spec, layout) => new FedAvgM(layout, spec.Rate ?? 1, spec.Momentum ?? 0.9, spec.Nesterov)),
        ["fedadagrad"] = new(
            static (spec, layout) => new FedAdagrad(layout, spec.Rate ?? 0.1, spec.Beta1 ?? 0, spec.Tau ?? 1e-3, spec.InitialV)
        ),
        ["fedadam"] = new(
            static (spec, layout) =>
                new FedAdam(layout, spec.Rate ?? 0.1, spec.Beta1 ?? 0.9, spec.Beta2 ?? 0.99, spec.Tau ?? 1e-3, spec.InitialV)
        ),
        ["fedyogi"] = new(
            static (spec, layout) =>
                new FedYogi(layout, spec.Rate ?? 0.1, spec.Beta1 ?? 0.9, spec.Beta2 ?? 0.99, spec.Tau ?? 1e-3, spec.InitialV)
        ),
        [OptimizerSpec.FedProx] = new(static (spec, layout) => new FedAvg(layout, spec.Rate ?? 1))
        {
            IsMean = true,
            Client = static (spec, _, layout) => new FedProxClient(layout, spec.Mu!.Value), // A FedProx job without mu is rejected.
            Pull = static spec => spec.Mu!.Value,
        },
        [OptimizerSpec.FedDyn] = new(static (spec, layout) => new FedDynServer(layout, spec.Alpha ?? 0.01))
        {
            Client = static (spec, _, layout) => new FedDynClient(layout, spec.Alpha ?? 0.01),
            Pull = static spec => spec.Alpha ?? 0.01,
        },
        [OptimizerSpec.Scaffold] = new(static (spec, layout) => new ScaffoldServer(layout, spec.Rate ?? 1))
        {
            Client = static (_, training, layout) => new ScaffoldClient(layout, training.LearningRate),
            Beside = static layout => layout.Entries.Select(static entry => ($"control/{entry.Name}", entry.Shape, entry.Kind)),
        },
        [OptimizerSpec.FedNova] = new(static (_, layout) => new FedNovaServer(layout))
        {
            Client = static (_, training, layout) => new FedNovaClient(layout, training.LearningRate, training.Momentum, training.Proximal),
            Beside = static _ => [("work", [1], ParameterKind.Buffer)],
        },
        [OptimizerSpec.FedGft] = new(static (spec, layout) => new FedGftServer(layout, spec.Rate ?? 1))
        {
            Beside = static _ => [("fairness", [Fairness.FairnessTerms.Count], ParameterKind.Buffer)],
        },
    };

    /// <summary>The names of the built-in optimizers.</summary>
    public static IEnumerable<string> Kinds => s_kinds.Keys;

    /// <summary>Returns the optimizer that a job names.</summary>
    /// <exception cref="TopologyException">There is no optimizer of this kind.</exception>
    public static Optimizer Of(OptimizerSpec spec) =>
        spec.Own is { } own
            ? new((_, layout) => new OwnOptimizer(own, layout))
            : s_kinds.GetValueOrDefault(spec.Kind)
                ?? throw new TopologyException($"there is no optimizer '{spec.Kind}'; docs/algorithms.md lists them");
}

/// <summary>An optimizer's parts. Settings that a job omits have their published defaults.</summary>
/// <param name="Server">Makes the next model.</param>
internal sealed record Optimizer(Func<OptimizerSpec, ParameterLayout, IServerOptimizer> Server)
{
    /// <summary>Creates the client's part of the algorithm; null if the client only trains.</summary>
    public Func<OptimizerSpec, TrainingSpec, ParameterLayout, ClientCorrection>? Client { get; init; }

    /// <summary>How strongly the client's steps are pulled towards the received model; null to use the job's training settings.</summary>
    public Func<OptimizerSpec, double>? Pull { get; init; }

    /// <summary>The tensors that are sent after the model; null for none.</summary>
    public Func<ParameterLayout, IEnumerable<(string Name, IReadOnlyList<int> Shape, ParameterKind Kind)>>? Beside { get; init; }

    /// <summary>True if the next model is the last one plus the mean of the updates, scaled by the server's rate.</summary>
    public bool IsMean { get; init; }
}
