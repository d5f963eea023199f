using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Validates a task before the agent acts on it, because its names become folders and topics.</summary>
internal static class TaskChecks
{
    private const int HashLength = 64;

    private static readonly System.Buffers.SearchValues<char> s_hex = System.Buffers.SearchValues.Create("0123456789abcdef");

    /// <summary>Describes the task's first fault; null if it is valid.</summary>
    public static string? Fault(AgentTask task)
    {
        if (task.Epoch < 0 || task.Revision < 0 || !SafeName.IsSafe(task.Controller))
        {
            return "its epoch, revision or controller is not valid";
        }

        var models = (task.Models?.AsEnumerable() ?? []).Concat(task.CurrentModels?.AsEnumerable() ?? []);
        if (models.Any(static model => LearnedModelName.Read(model.Key) is null || !IsHash(model.Value)))
        {
            return "a model's name or hash is not valid";
        }

        return task.Jobs.Select(Fault).FirstOrDefault(fault => fault is not null)
            ?? (
                task.Jobs.Select(job => job.Job).Distinct(StringComparer.Ordinal).Count() < task.Jobs.Count ? "it lists a job twice" : null
            );
    }

    /// <summary>True for SHA-256 in lower-case hex.</summary>
    public static bool IsHash(string text) => text.Length == HashLength && !text.AsSpan().ContainsAnyExcept(s_hex);

    private static string? Fault(TaskJob job)
    {
        if (RunName.Read($"{job.Job}.{job.Generation}") is null)
        {
            return "a job's name or generation is not valid";
        }

        if (
            !IsHash(job.Document)
            || job.Checkpoints?.Values.All(IsHash) == false
            || !double.IsFinite(job.LeaseSeconds)
            || job.LeaseSeconds is <= 0 or > 1e7
        )
        {
            return $"a hash or the lease of job '{job.Job}' is not valid";
        }

        return job.Workers.Keys.FirstOrDefault(worker => !IsWorker(worker)) is { } odd ? $"'{odd}' is not a worker's name"
            : job.Workers.Values.Any(attempt => attempt < 0) || job.Leased.Any(worker => !job.Workers.ContainsKey(worker))
                ? $"an attempt of job '{job.Job}' is below 0, or a leased worker is not listed"
            : null;
    }

    private static bool IsWorker(string name) =>
        name.LastIndexOf('_') is > 0 and var at
        && SafeName.IsSafe(name[..at])
        && name.Length - at - 1 is > 0 and <= 9
        && name.AsSpan(at + 1).IndexOfAnyExceptInRange('0', '9') < 0;
}
