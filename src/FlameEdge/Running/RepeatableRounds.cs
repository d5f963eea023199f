using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>Decides whether a resumed run may compute its last rounds again, so that it need not store each of them.</summary>
internal static class RepeatableRounds
{
    /// <summary>True if a repeated round gives the same bits, and nothing outside this process relies on the first one.</summary>
    public static bool AreIn(RunRequest request, JobPlan plan, RoleCatalog roles) =>
        IsAlone(request, plan) && !HasPrivacy(plan.Job) && !HasClock(plan.Job) && !HasOwnCode(plan.Job, roles);

    // Another broker retains messages of rounds that a kill would undo, and sensors do not send their rows again.
    private static bool IsAlone(RunRequest request, JobPlan plan) =>
        request is { HasBroker: false, Telemetry: null } && (request.Workers.Count == 0 || request.Workers.Count == plan.Workers.Count);

    // Noise and masks must not be drawn twice for the same update.
    private static bool HasPrivacy(JobSpec job) => job.Privacy is not null || job.SecureAggregation is not null;

    // In these jobs, the speed of the workers decides which updates count.
    private static bool HasClock(JobSpec job) =>
        job.Rounds.Eager
        || job.Sampler is not null
        || job.Graph.Channels.Any(static channel =>
            channel.Selector is not { Kind: SelectorSpec.All or SelectorSpec.Random or SelectorSpec.PowerOfChoice, OverSelect: <= 1 }
        )
        || job.Graph.Roles.Any(static role =>
            role is not { Program: Programs.Trainer or Programs.Aggregator or Programs.MiddleAggregator, Replica: 1 }
        );

    // Users' loops and roles are promised that what they have stored survives a kill.
    private static bool HasOwnCode(JobSpec job, RoleCatalog roles) =>
        job.Method.RunsUserCode || job.Graph.Roles.Any(role => roles.IsOwn(role.Program));
}
