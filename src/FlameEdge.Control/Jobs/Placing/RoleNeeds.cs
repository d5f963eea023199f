using FlameEdge.Models.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>
/// The requirements of a role's workers for an agent. Finding them reads all of the job's datasets, so it is done once for each role.
/// </summary>
internal sealed class RoleNeeds(JobSpec job, RoleSpec role, long modelFileBytes = 0)
{
    public RoleSpec Role { get; } = role;

    public TrainingSpec Training { get; } = job.TrainingOf(role.Name);

    /// <summary>True if the workers open a module of TorchSharp, and the job names no engine for it.</summary>
    public bool OpensModule =>
        job.Model is { NeedsModule: true } && Training.Runtime is null && (Role.IsDataConsumer || Placement.IsTop(job, Role.Name));

    /// <summary>The memory that the model takes at least, in bytes.</summary>
    public long LeastMemory { get; } = WorkerMemory.LeastOf(job, role, modelFileBytes);

    /// <summary>The custom kinds that the agent's program must provide.</summary>
    public IReadOnlyList<OwnKind> Kinds => field ??= [.. job.OwnKindsOf(Role)];
}
