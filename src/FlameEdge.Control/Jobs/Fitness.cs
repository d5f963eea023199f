using System.Globalization;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>
/// Checks whether an agent can run a role's workers. The controller checks before it places a worker, the agent before it starts one.
/// </summary>
internal static class Fitness
{
    /// <summary>
    /// One sentence for each need that the agent does not meet, such as <c>memory: needs 512 MB, has 256 MB</c>. Empty if the role fits.
    /// </summary>
    public static IReadOnlyList<string> Shortfalls(JobSpec job, RoleSpec role, AgentBirth agent) =>
        Shortfalls(new RoleNeeds(job, role), agent, MemoryOf(agent));

    /// <summary>Memory that the agent has for all its workers, in bytes.</summary>
    internal static long MemoryOf(AgentBirth agent) => agent.Limits.MemoryBytes ?? agent.Hardware.MemoryBytes;

    /// <summary>The unmet needs, given the bytes of memory that are left for the job's models.</summary>
    internal static List<string> Shortfalls(RoleNeeds wanted, AgentBirth agent, long forModels)
    {
        var role = wanted.Role;
        var needs = wanted.Role.Needs;
        var limits = agent.Limits;
        var training = wanted.Training;
        string?[] found =
        [
            AtLeast("memory", needs.MemoryBytes, MemoryOf(agent), Megabytes) ?? OfModel(wanted.LeastMemory, forModels),
            AtLeast("storage", needs.StorageBytes, limits.StorageBytes ?? agent.Hardware.FreeStorageBytes, Megabytes),
            AtLeast(
                "threads",
                Math.Max(needs.Threads ?? 0, role.IsDataConsumer ? training.Threads : 0),
                limits.Threads ?? agent.Hardware.Cores,
                Plain
            ),
            AtLeast("bytes a day", needs.DailyBytes, limits.DailyBytes ?? long.MaxValue, Megabytes),
            needs.Architecture is { } architecture && architecture != agent.Hardware.Architecture
                ? $"architecture: needs {architecture}, is {agent.Hardware.Architecture}"
                : null,
            needs.Power is { } power && limits.Power is { } has && power != has ? $"power: needs {power}, has {has}" : null,
            training.Runtime is { } runtime && !agent.Runtimes.ContainsKey(runtime)
                ? $"runtime: needs {runtime}, has {string.Join(", ", agent.Runtimes.Keys)}"
                : null,
            wanted.OpensModule && agent.Runtimes.Keys.All(static name => name == "onnx") ? "runtime: needs torch, has onnx" : null,
            role.IsDataConsumer && training.BatchSize is { } batch && batch > limits.LargestBatch
                ? $"batch: needs {batch}, at most {limits.LargestBatch}"
                : null,
            agent.Programs.Contains(role.Program) ? null : $"program: needs {role.Program}, has {string.Join(", ", agent.Programs)}",
            .. wanted.Kinds.Where(kind => agent.Kinds?.Contains(kind.Id) != true).Select(OfKind),
            .. needs.Labels.Select(label =>
                agent.Labels.GetValueOrDefault(label.Key) == label.Value
                    ? null
                    : $"tag {label.Key}: needs {label.Value}, is {agent.Labels.GetValueOrDefault(label.Key) ?? "not set"}"
            ),
        ];
        return [.. found.OfType<string>()];
    }

    /// <summary>
    /// Why an agent cannot hold a model file; null if it can. Opening the file loads at least one whole copy into memory.
    /// </summary>
    internal static string? ShortfallOfFile(long bytes, AgentBirth agent) => OfModel(bytes, MemoryOf(agent));

    private static string OfKind(OwnKind kind) =>
        kind.Family switch
        {
            BuiltInKinds.Trainer => $"trainers: needs the {kind.Title}",
            BuiltInKinds.Loss => $"program: needs the {kind.Title} (register it with TorchEngine.AddLoss)",
            _ => $"program: needs the {kind.Title}",
        };

    private static string? OfModel(long least, long available) =>
        least > available
            ? $"memory: the model needs at least {Megabytes(least)} (make it smaller, or use a gateway with more), "
                + $"has {Megabytes(Math.Max(0, available))}"
            : null;

    private static string? AtLeast(string what, long? needed, long available, Func<long, string> text) =>
        needed is { } figure && figure > available ? $"{what}: needs {text(figure)}, has {text(available)}" : null;

    private static string Megabytes(long bytes) => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.#} MB");

    private static string Plain(long value) => value.ToString(CultureInfo.InvariantCulture);
}
