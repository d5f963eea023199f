using System.CommandLine;
using FlameEdge.Agent.Serving;
using FlameEdge.Running;

namespace FlameEdge.Agent.Verbs;

/// <summary><c>serve</c> runs this computer as an agent of a fleet.</summary>
internal static class ServeVerb
{
    public static Command Create(HostParts parts)
    {
        var verb = new Command("serve", "Join the fleet at a broker and do the work that its controller gives to this gateway.");
        var arguments = new ServeArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await ServeHost.RunAsync(
                    parts,
                    arguments.Read(parsed, parts.Roles.Kinds),
                    parsed.InvocationConfiguration.Error,
                    cancellationToken
                );
                return ExitCode.Ok;
            }
        );
        return verb;
    }
}
