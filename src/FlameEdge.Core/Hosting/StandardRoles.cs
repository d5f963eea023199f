using FlameEdge.Collaborative.Roles;
using FlameEdge.Federated;
using FlameEdge.Federated.Coordination;
using FlameEdge.Federated.Hybrid;
using FlameEdge.Federated.OnlyScoring;
using FlameEdge.Federated.Ring;
using FlameEdge.Methods;
using FlameEdge.Tasklets;

namespace FlameEdge.Hosting;

/// <summary>The programs that come with FlameEdge.</summary>
public static class StandardRoles
{
    /// <summary>Creates a catalog with all built-in programs. You can add your own programs to it.</summary>
    public static RoleCatalog Catalog() =>
        new RoleCatalog()
            .Add("trainer", TrainerOf)
            .Add("aggregator", AggregatorOf)
            .Add(Topology.Programs.AsynchronousAggregator, context =>
                AsynchronousMiddleAggregator.Fits(context) ? new AsynchronousMiddleAggregator(context) : new AsynchronousAggregator(context)
            )
            .Add("middle-aggregator", context => new MiddleAggregator(context))
            .Add(Topology.Programs.Coordinator, context => new Coordinator(context))
            .Add(Topology.Programs.RingTrainer, context => new RingTrainer(context))
            .Add(Topology.Programs.HybridTrainer, context => new HybridTrainer(context))
            .Add("site", context => context.Job.Canoe.IsLive ? new LiveSiteRole(context) : new SiteRole(context))
            .Add("directory", context => new DirectoryRole(context))
            .AsBuiltIn();

    private static IRole TrainerOf(RoleContext context) =>
        context.Job.Method switch
        {
            OnlyScoring => new ScoringTrainer(context, context.Job.Model!), // Only a job with a model has this method.
            GradientDescent or BoostedTrees or SolvedLayer or OwnLoop => new SynchronousTrainer(context),
        };

    private static IRole AggregatorOf(RoleContext context) =>
        context.Job.Method switch
        {
            OnlyScoring => new ScoringAggregator(context),
            GradientDescent or BoostedTrees or SolvedLayer or OwnLoop => new SynchronousAggregator(context),
        };
}
