using FlameEdge.Topology;

namespace FlameEdge.View.Jobs;

/// <summary>The graph of a job as the page gets it.</summary>
/// <param name="Roles">Its roles, in the order of the job file.</param>
/// <param name="Channels">The channels between the roles.</param>
/// <param name="Workers">All workers, or the first <see cref="MaxWorkers"/>.</param>
/// <param name="WorkerCount">Number of all workers.</param>
/// <param name="IsCanoe">True if its sites help each other.</param>
internal sealed record PlanRow(
    IReadOnlyList<RoleRow> Roles,
    IReadOnlyList<ChannelRow> Channels,
    IReadOnlyList<PlacedRow> Workers,
    int WorkerCount,
    bool IsCanoe
)
{
    /// <summary>The maximum number of workers that a page receives.</summary>
    public const int MaxWorkers = 5000;

    private static readonly string[] s_upperTags =
    [
        FunctionTags.Distribute,
        FunctionTags.Aggregate,
        FunctionTags.Collect,
        FunctionTags.Rank,
        FunctionTags.CoordinateWithTop,
        FunctionTags.CoordinateWithMiddle,
        FunctionTags.CoordinateWithTrainer,
    ];

    /// <summary>The graph of a job.</summary>
    public static PlanRow Of(JobPlan plan)
    {
        var graph = plan.Job.Graph;
        ChannelRow[] channels = [.. graph.Channels.Select(Of)];
        return new(
            [.. graph.Roles.Select(role => new RoleRow(role.Name.Value, LevelOf(role.Name.Value, channels, graph.Roles.Count)))],
            channels,
            [
                .. plan
                    .Workers.Take(MaxWorkers)
                    .Select(static worker => new PlacedRow(
                        worker.Id.Value,
                        worker.Role.Value,
                        worker.RunsOn.Value,
                        worker.Dataset?.Value,
                        worker.Groups.ToDictionary(static group => group.Key.Value, static group => group.Value.Value)
                    )),
            ],
            plan.Workers.Count,
            graph.Channels.Any(static channel =>
                channel.FunctionTags.Values.Any(static tags => tags.Contains(FunctionTags.Exchange, StringComparer.Ordinal))
            )
        );
    }

    private static ChannelRow Of(ChannelSpec channel)
    {
        var (first, second) = channel.Pair;
        return s_upperTags.Any(tag => channel.Has(first, tag)) && !s_upperTags.Any(tag => channel.Has(second, tag))
            ? new(channel.Name.Value, second.Value, first.Value)
            : new(channel.Name.Value, first.Value, second.Value);
    }

    // The length of the longest path to the top. The bound ends the recursion if the roles form a cycle.
    private static int LevelOf(string role, ChannelRow[] channels, int bound) =>
        bound == 0
            ? 0
            : channels
                .Where(channel => channel.Lower == role && channel.Upper != role)
                .Select(channel => 1 + LevelOf(channel.Upper, channels, bound - 1))
                .DefaultIfEmpty(0)
                .Max();
}

/// <summary>A role in the graph.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Level">The number of levels below the top, which is level 0.</param>
internal sealed record RoleRow(string Name, int Level);

/// <summary>A channel in the graph.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Lower">The role that sends updates. On a channel between equal peers, it is the same as the upper role.</param>
/// <param name="Upper">The role that receives the updates.</param>
internal sealed record ChannelRow(string Name, string Lower, string Upper);

/// <summary>A worker in the graph.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Role">Its role.</param>
/// <param name="Agent">Its agent.</param>
/// <param name="Dataset">The dataset that it learns from.</param>
/// <param name="Groups">Its group on each channel.</param>
internal sealed record PlacedRow(string Name, string Role, string Agent, string? Dataset, IReadOnlyDictionary<string, string> Groups);
