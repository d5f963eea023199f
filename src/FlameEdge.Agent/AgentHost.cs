using System.CommandLine;
using FlameEdge.Agent.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Running;
using FlameEdge.Tasklets;

namespace FlameEdge.Agent;

/// <summary>Runs <c>flame-edge-agent</c> from your own program, with your own roles and engines.</summary>
public static class AgentHost
{
    /// <summary>
    /// Runs one command line and returns the process's exit code (<see cref="ExitCode"/>). Results go to standard output, and errors to
    /// standard error.
    /// </summary>
    /// <param name="args">The command line.</param>
    /// <param name="roles">Adds your own roles to the built-in ones.</param>
    /// <param name="engines">The training engines, the preferred one first; null for ONNX Runtime alone.</param>
    public static Task<int> RunAsync(string[] args, Action<RoleCatalog>? roles = null, IReadOnlyList<IEngine>? engines = null) =>
        Utf8Console.RunAsync((output, error) => RunAsync(args, roles, engines, output, error, CancellationToken.None));

    /// <summary>
    /// Runs one command line with the given streams, and returns the exit code. Use it in tests and in programs that embed the agent.
    /// </summary>
    public static Task<int> RunAsync(
        string[] args,
        Action<RoleCatalog>? roles,
        IReadOnlyList<IEngine>? engines,
        TextWriter output,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        var parts = HostParts.Of(roles, engines);
        return new CommandLine(Verbs(parts), parts.Engines).RunAsync(args, output, error, cancellationToken);
    }

    /// <summary>All commands with their options. docs/reference/commands.md is generated from them.</summary>
    internal static RootCommand Verbs(HostParts parts) =>
        new RootCommand("The FlameEdge agent: detects anomalies on a gateway, and takes part in federated learning.")
        {
            RunVerb.Create(parts),
            ServeVerb.Create(parts),
            ConfigExplainVerb.Create(parts),
            EnrolVerb.Create(),
        };
}
