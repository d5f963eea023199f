using FlameEdge.Methods;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Stopping;

/// <summary>The rounds of <c>rounds.withHeldOut</c>, in which trees also learn from the held-out rows. Checkpoints store it.</summary>
/// <param name="First">The first of these rounds; null while the run still searches for its best model.</param>
/// <param name="Last">The last of them, once they have begun.</param>
internal sealed record LastRounds(int? First = null, int? Last = null)
{
    // A round's sum has room for twice the rows that the trainers have announced.
    private const double LargestHoldOut = 0.5;

    // The search for the best model keeps at least three quarters of a short run.
    private const int RoundsPerLast = 4;

    /// <summary>The number of last rounds that a job asks for.</summary>
    public static int CountOf(RoundSpec rounds) => Math.Min(rounds.WithHeldOut, rounds.Count / RoundsPerLast);

    /// <summary>The description for the files of a run's model. It tells whether such rounds have begun.</summary>
    public static DataDescription? Mark(DataDescription? description, LastRounds? rounds) =>
        description is not null && rounds?.First is not null ? description with { KnowsHeldOut = true } : description;

    /// <summary>Why a job cannot have such rounds; null if it can.</summary>
    public static string? Obstacle(JobSpec job) =>
        job.Method is not BoostedTrees ? "only trees can use it"
        : job.Evaluation is not null || job.Datasets.Values.All(static dataset => dataset.HoldOut == 0)
            ? "it needs a holdOut, and no 'evaluation'"
        : job.Datasets.Values.Any(static dataset => dataset.HoldOut > LargestHoldOut) ? "it needs a holdOut of at most 50%"
        : job.Graph.Roles.Any(static role => role.Program is not (Programs.Trainer or Programs.Aggregator))
            ? "it needs one aggregator directly above the trainers"
        : null;
}
