namespace FlameEdge.Topology;

/// <summary>The rules for losses that a program adds to its torch engine: their names, who needs them, and what cannot use them.</summary>
internal static class OwnLosses
{
    // Own losses often contain a built-in name, as weighted-cross-entropy does. So only a very near name counts as a typing error.
    private const int TypingEdits = 2;

    /// <summary>The built-in loss that a name equals or seems to misspell; null for none.</summary>
    public static string? LookalikeOf(string name) =>
        TrainingReader.Losses.FirstOrDefault(loss => NearestName.IsWithin(name, loss, TypingEdits));

    /// <summary>The remedy for a loss that a program lacks.</summary>
    public static string HowToRegister(string name) => $"register it in your program with TorchEngine.AddLoss(\"{name}\", …)";

    /// <summary>The own loss that a role's program must have; null for none. Roles that only pass models on need none.</summary>
    public static string? Of(JobSpec job, RoleSpec role) =>
        job.TrainingOf(role.Name).OwnLoss is { } loss && (role.IsDataConsumer || IsTop(job, role.Name)) ? loss : null;

    /// <summary>The first role that cannot use its own loss, with the reason and the remedy; null if all can.</summary>
    public static (RoleSpec Role, string Fault)? FaultOf(JobSpec job)
    {
        foreach (var role in job.Graph.Roles)
        {
            if (Of(job, role) is { } loss && ObstacleOf(job, role) is { } obstacle)
            {
                return (role, $"role '{role.Name}' cannot use the own loss '{loss}': {obstacle}");
            }
        }

        return null;
    }

    private static bool IsTop(JobSpec job, RoleName role) =>
        job.Graph.Channels.Any(channel => channel.Has(role, FunctionTags.Distribute))
        && !job.Graph.Channels.Any(channel => channel.Has(role, FunctionTags.Fetch));

    private static string? ObstacleOf(JobSpec job, RoleSpec role) =>
        job switch
        {
            _ when job.Graph.Channels.Any(channel => channel.Has(role.Name, FunctionTags.Exchange)) || role.Program == Programs.Site =>
                "Canoe's sites learn and compare their models with built-in losses; remove loss",
            { Model.Kind: ModelSpec.TreesKind } => "trees grow with built-in losses; remove loss, or use model: { kind: mlp }",
            { Model.Kind: ModelSpec.OwnKind } => "a loop of kind: own computes its loss itself; remove loss",
            { Model.Kind: "onnx" } =>
                "it needs the torch runtime, which cannot train an ONNX file; remove loss, or use a built-in network or a module",
            { Optimizer.Kind: OptimizerSpec.FedGft } => "optimizer: fedgft adds to the cross-entropy; remove one of them",
            _ when job.TrainingOf(role.Name).Runtime is { } runtime and not "torch" =>
                $"it needs the torch runtime, not '{runtime}'; remove runtime, or set it to torch",
            _ => null,
        };
}
