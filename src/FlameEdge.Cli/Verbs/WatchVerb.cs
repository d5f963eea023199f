using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Replaying;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>watch --file</c>: the alarms that an agent would have raised on recorded data.</summary>
internal static class WatchVerb
{
    public static Command Create()
    {
        var verb = new Command("watch", "Play recordings through a monitor, and show the alarms that an agent would have raised.");
        var arguments = new ReplayArguments(verb);
        verb.SetAction(async (parsed, cancellationToken) =>
        {
            var request = arguments.Read(parsed) ?? throw new TopologyException(
                "watch needs a recording: name CSV files with --file, such as --file last-year.csv. "
                    + "`flame-edge live` shows running agents");
            var streams = parsed.InvocationConfiguration;
            await new ReplayCommand(request, streams.Output, streams.Error, TimeProvider.System).RunAsync(cancellationToken);
            return ExitCode.Ok;
        });
        return verb;
    }
}
