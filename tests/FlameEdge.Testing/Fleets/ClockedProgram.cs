using FlameEdge.Agent;
using FlameEdge.Cli;
using FlameEdge.Running;

namespace FlameEdge.Testing;

/// <summary>Runs a command line in the test's process, on the test's clock.</summary>
internal static class ClockedProgram
{
    /// <summary>Runs <c>serve</c> of the agent, or any command of the tool. Returns the exit code.</summary>
    public static Task<int> RunAsync(string[] arguments, TimeProvider time, TextWriter output, CancellationToken cancellationToken)
    {
        var isAgent = arguments[0] == "serve";
        var parts = (isAgent ? HostParts.Of(null, null) : FlameEdgeHost.PartsOf(null, null)) with { Time = time };
        var verbs = isAgent ? AgentHost.Verbs(parts) : FlameEdgeHost.Verbs(parts);
        return new CommandLine(verbs, parts.Engines).RunAsync(arguments, output, output, cancellationToken);
    }
}
