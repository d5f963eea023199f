using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>Describes the framework, engines and instruction set. A model's exact bits depend on them.</summary>
internal static class RuntimeText
{
    /// <summary>Describes the runtime of these workers. This loads the engines that they use.</summary>
    public static string Of(JobPlan plan, IEnumerable<WorkerId> workers, IReadOnlyList<IEngine> engines)
    {
        string[] available = [.. engines.Select(static engine => engine.Name)];
        var names = workers
            .Select(worker => plan.Find(worker)!.Role)
            .Distinct() // These workers have run, so Find does not return null.
            .Select(role =>
                plan.Job.Model is { Method.RunsUserCode: true } own ? $"trainer {own.Trainer}" : plan.Job.RuntimeOf(role, available)
            )
            .Distinct()
            .Select(name => engines.FirstOrDefault(engine => engine.Name == name) is { } engine ? $"{engine.Name} {engine.Version}" : name);
        return $"{RuntimeInformation.FrameworkDescription}; {string.Join(", ", names)}; {RuntimeInformation.ProcessArchitecture} {Vectors}";
    }

    private static string Vectors =>
        Avx512DQ.IsSupported ? "avx512"
        : Avx2.IsSupported ? "avx2"
        : "baseline";
}
