using System.CommandLine;
using System.IO.Enumeration;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Journal;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Alarms;

/// <summary>Finds the agents with monitors, prints their journals, and names those that did not answer.</summary>
/// <param name="since">The start of the period.</param>
internal sealed class AlarmsCommand(InvocationConfiguration streams, DateTimeOffset since)
{
    // The console flushes after each write.
    private const int LinesAtOnce = 100;

    /// <summary>A name or a pattern of agents.</summary>
    public required string Agents { get; init; }

    /// <summary>A name or a pattern of devices.</summary>
    public required string Devices { get; init; }

    /// <summary>The format.</summary>
    public required Func<IReadOnlyList<JournalReading>, IEnumerable<string>> LinesOf { get; init; }

    /// <summary>Returns the exit code.</summary>
    public async Task<int> RunAsync(OperatorSession session, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var agents = await FindAgentsAsync(session, cancellationToken);
        var length = TimeSpan.FromTicks(Math.Min((TimeProvider.System.GetUtcNow() - since).Ticks, JournalArchive.Kept.Ticks));
        var readings = await new FleetJournal(session.Session.Live, timeout, TimeProvider.System).ReadAsync(
            [.. agents.Select(static agent => (FleetJournal.Of(agent.Key.Value), agent.Value))],
            length,
            JournalReader.All,
            cancellationToken
        );
        foreach (
            var lines in LinesOf([.. readings.Select(one => one with { Entries = [.. one.Entries.Where(IsShown)] })]).Chunk(LinesAtOnce)
        )
        {
            await streams.Output.WriteLineAsync(string.Join(Environment.NewLine, lines), CancellationToken.None);
        }

        var missing = readings
            .Where(static reading => reading.Problem is not null)
            .Select(static one => $"the agent '{one.Agent}' {one.Problem}");
        string[] problems =
            agents.Count > 0 ? [.. missing] : ["no agent with a monitor was found; check --broker, or name one with --agent"];
        foreach (var problem in problems)
        {
            await streams.Error.WriteLineAsync(PlainText.Of(problem), CancellationToken.None);
        }

        return problems.Length == 0 ? ExitCode.Ok : ExitCode.TimedOut;
    }

    private bool IsShown(JournalEntry entry) =>
        entry.Device is null
        || FileSystemName.MatchesSimpleExpression(Devices, entry.Device)
        || FileSystemName.MatchesSimpleExpression(Devices, entry.Name);

    // The value is true for a lost agent.
    private async Task<Dictionary<AgentId, bool>> FindAgentsAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        var selected = new SelectedAgents(session, Agents);
        var feed = selected.NewFeed();
        var agents = new Dictionary<AgentId, bool>();
        IReadOnlyCollection<DeviceReading> devices = [];
        await TaskGroup.RunAsync(cancellationToken, WithoutDevicesAsync, async token =>
            devices = await feed.WatchAsync(token).FirstAsync(token)
        );
        foreach (var device in devices)
        {
            agents[device.Id.Agent] = device.IsLost;
        }

        if (selected.Only is { } only && selected.Has(only))
        {
            agents.TryAdd(only, false);
        }

        if (feed.Finder is { IsNeeded: true, HasAllAgents: false })
        {
            await streams.Error.WriteLineAsync(
                "this broker sends no retained messages for wildcards, so agents may be missing; name one with --agent",
                CancellationToken.None
            );
        }

        return agents;

        // An agent whose devices were all removed still has its journal.
        async Task WithoutDevicesAsync(CancellationToken token)
        {
            await foreach (var message in session.Session.Live.WatchAsync(selected.Only, [LiveKind.Devices, LiveKind.Model], token))
            {
                if (!message.Payload.IsEmpty && selected.Has(message.Topic.Agent))
                {
                    agents[message.Topic.Agent] = false;
                }
            }
        }
    }
}
