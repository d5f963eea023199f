using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>
/// Checks that the optimizer fits the local training, and that asynchronous aggregators have no synchronous one above them.
/// </summary>
internal static class AggregationChecks
{
    public static void Check(GraphIndex graph)
    {
        var job = graph.Job;
        var spec = job.OptimizerSpec;
        var at = job.Optimizer?.Node ?? job.Root;
        var asynchronous = job.Roles.Where(role => role.Program?.Value == Programs.AsynchronousAggregator).ToList();
        foreach (var role in asynchronous)
        {
            CheckTiers(graph, role, asynchronous);
        }

        foreach (var (where, training) in Trainings(job))
        {
            CheckTraining(graph, spec, at, where, training);
        }
    }

    private static void CheckTiers(GraphIndex graph, RoleDraft role, List<RoleDraft> asynchronous)
    {
        var above = graph
            .ChannelsOf(role)
            .Where(channel =>
                (channel.FunctionTags ?? []).Any(entry =>
                    entry.Role.Value == role.Name.Value && entry.Tags.Any(tag => tag.Value == FunctionTags.Fetch)
                )
            )
            .SelectMany(channel => channel.Pair)
            .Where(end => end.Value != role.Name.Value && !asynchronous.Exists(other => other.Name.Value == end.Value))
            .ToList();
        if (above is [var upper, ..])
        {
            graph.Problems.Add(
                role.Name.Node,
                $"{role} does not wait for its workers, but '{upper.Value}' above it needs rounds that end together; "
                    + $"give '{upper.Value}' the program {Programs.AsynchronousAggregator} too, or this one {Programs.MiddleAggregator}"
            );
        }
    }

    private static IEnumerable<(string Where, TrainingSpec Training)> Trainings(JobDraft job) =>
        job.Roles.Where(role => role.IsDataConsumer).Select(role => (role.ToString(), TrainingReader.Above(job.Training, role.Settings)));

    private static void CheckTraining(GraphIndex graph, OptimizerSpec spec, SpecNode at, string where, TrainingSpec training)
    {
        if (spec.Kind is OptimizerSpec.Scaffold or OptimizerSpec.FedNova && (training.Optimizer != OptimizerKind.Sgd || training.Nesterov))
        {
            graph.Problems.Add(
                at,
                $"optimizer: {spec.Kind} counts plain gradient steps, "
                    + $"but {where} trains with {(training.Nesterov ? "nesterov" : training.Optimizer)}; "
                    + "set training.optimizer: sgd without nesterov"
            );
        }

        if (spec.Kind is OptimizerSpec.FedGft && training is { Loss: not LossKind.CrossEntropy, PredictsNumbers: false })
        {
            graph.Problems.Add(
                at,
                $"optimizer: fedgft adds to the cross-entropy, but {where} trains with another loss; set training.loss: cross-entropy"
            );
        }

        if (spec.Kind is OptimizerSpec.Scaffold && training.Momentum > 0)
        {
            graph.Problems.Add(
                at,
                $"optimizer: scaffold reads the gradients from the local steps, which {where}'s momentum changes; set training.momentum: 0"
            );
        }

        if (spec.Kind is OptimizerSpec.FedNova && training is { Momentum: > 0, Proximal: > 0 })
        {
            graph.Problems.Add(
                at,
                $"optimizer: fednova is defined for momentum or a proximal term, and {where} has both; remove one of them"
            );
        }

        if (spec.Kind is OptimizerSpec.FedNova && training.LearningRate * training.Proximal >= 1)
        {
            graph.Problems.Add(
                at,
                "optimizer: fednova needs learningRate × proximal below 1, "
                    + $"and {where} has {training.LearningRate * training.Proximal:0.###}; lower one of them"
            );
        }

        if (spec.Kind is OptimizerSpec.FedProx or OptimizerSpec.FedDyn && training.Proximal > 0)
        {
            graph.Problems.Add(at, $"optimizer: {spec.Kind} sets the proximal term itself; remove training.proximal of {where}");
        }
    }
}
