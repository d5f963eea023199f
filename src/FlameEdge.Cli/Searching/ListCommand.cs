using System.CommandLine;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Searching;

/// <summary><c>watch --list</c>: listens, and prints the sensors and their settings.</summary>
internal static class ListCommand
{
    /// <summary>Runs the command.</summary>
    /// <param name="agent">The local agent's name. Its devices are listed although it already watches them.</param>
    /// <param name="cancellationToken">Ends the command without a result.</param>
    public static async Task RunAsync(
        SearchArguments arguments,
        ParseResult parsed,
        string agent,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var filters = arguments.Filters(parsed);
        var listening = arguments.Listening(parsed);
        var streams = parsed.InvocationConfiguration;
        var sensors = arguments.Sensors.Read(parsed);
        var fleet = arguments.Broker.IsGiven(parsed) ? arguments.Broker.Read(parsed) : sensors;
        if (fleet is null)
        {
            throw new TopologyException("watch --list needs your sensors' broker: name it with --broker, such as --broker mqtt://plant");
        }

        await using var search = await SensorSearch.StartAsync(
            fleet,
            fleet == sensors ? null : sensors,
            filters,
            agent,
            time,
            cancellationToken
        );
        search.Collected.ListsAllDoubts = true;
        search.AllowRebirths(arguments.Rebirth(parsed));
        await streams.Error.WriteLineAsync($"Listening for {Durations.Text(listening)}…", CancellationToken.None);
        await Task.Delay(listening, time, cancellationToken);
        var proposal = search.Propose(settings: null);
        ProposalText.Write(proposal, listening, streams.Output);
        if (proposal.Datasets.Count == 0)
        {
            await streams.Output.WriteLineAsync(
                proposal.Topics == 0
                    ? "No message has come. Check the filter and the login's rights, or try --listen 10m."
                    : "No dataset is proposed. If your sensors send rarely, try --listen 10m.",
                CancellationToken.None
            );
            return;
        }

        await streams.Output.WriteLineAsync(CancellationToken.None);
        ProposalText.WriteSettings(proposal, streams.Output);
    }
}
