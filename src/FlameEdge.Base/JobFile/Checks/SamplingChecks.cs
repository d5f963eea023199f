using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that the job's data consumers can use a sampler.</summary>
internal static class SamplingChecks
{
    public static void Check(GraphIndex graph)
    {
        if (graph.Job.Sampler is not { } sampler)
        {
            return;
        }

        var kind = $"sampler: {sampler.Kind}";
        var at = graph.Job.SamplerNode ?? graph.Job.Root;
        foreach (var problem in graph.Roles.Where(role => role.IsDataConsumer).SelectMany(role => AgainstRole(graph, role, kind)))
        {
            graph.Problems.Add(at, problem);
        }
    }

    private static IEnumerable<string> AgainstRole(GraphIndex graph, RoleDraft role, string kind)
    {
        List<string> tags = [.. graph.TagsOf(role)];
        if (!tags.Contains(FunctionTags.RingAllReduce) && !tags.Contains(FunctionTags.Fetch))
        {
            yield return $"{kind} is for trainers below an aggregator, and {role} fetches no model; remove sampler";
        }

        if (TrainingReader.Above(graph.Job.Training, role.Settings).Steps is not null)
        {
            yield return $"{kind} shortens training by leaving rows out, and {role} takes a fixed number of training.steps; use training.epochs";
        }
    }
}
