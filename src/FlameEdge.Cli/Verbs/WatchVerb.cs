using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Finding;
using FlameEdge.Cli.Replaying;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>watch</c>: finds the sensors at a broker, or shows the alarms that an agent would have raised on recorded data.</summary>
internal static class WatchVerb
{
    public static Command Create()
    {
        var verb = new Command("watch", "Find the sensors at a broker, or play recordings and show the alarms that they would raise.");
        var search = new SearchArguments(verb);
        var arguments = new ReplayArguments(verb);
        verb.SetAction(async (parsed, cancellationToken) =>
        {
            var request = arguments.Read(parsed);
            if (request is null && search.IsList(parsed))
            {
                await ListCommand.RunAsync(search, parsed, agent: string.Empty, TimeProvider.System, cancellationToken);
                return ExitCode.Ok;
            }

            _ = search.Filters(parsed);
            if (request is null || search.IsGiven(parsed))
            {
                throw new TopologyException(request is null
                    ? "watch needs --list to find sensors, or a recording: name CSV files with --file, such as --file last-year.csv"
                    : "--file plays recordings without a broker; remove the filters, --listen and --list");
            }

            var streams = parsed.InvocationConfiguration;
            await new ReplayCommand(request, streams.Output, streams.Error, TimeProvider.System).RunAsync(cancellationToken);
            return ExitCode.Ok;
        });
        return verb;
    }
}
