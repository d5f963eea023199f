namespace FlameEdge.Control.Fleet;

/// <summary>The values of <see cref="FleetProblem.Kind"/>.</summary>
internal static class ProblemKinds
{
    public const string DeadController = "dead-controller";
    public const string Lost = "lost";
    public const string Isolated = "isolated";
    public const string OldRights = "old-rights";
    public const string FailedJob = "failed-job";
    public const string UnusableModel = "unusable-model";
    public const string RefusedModel = "refused-model";
    public const string NoVote = "no-vote";
    public const string ForgottenClass = "forgotten-class";
    public const string Upgrade = "upgrade";

    /// <summary>The kinds that a controller lists.</summary>
    public static IReadOnlyList<string> Listed { get; } =
    [Lost, FailedJob, UnusableModel, RefusedModel, NoVote, Upgrade, ForgottenClass, Isolated, OldRights];
}
