using System.CommandLine;
using System.Text;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>fleet list</c>, <c>show</c>, <c>watch</c>, <c>drain</c>, <c>forget</c>, <c>replace</c> and <c>config</c>: the agents at a broker.
/// </summary>
internal static class FleetVerbs
{
    public static Command Create() =>
        new("fleet", "Manage the agents of a fleet, or create the files of a new one.")
        {
            List(),
            Show(),
            Watch(),
            Drain(),
            FleetForgetVerb.Create(),
            FleetReplaceVerb.Create(),
            FleetConfigVerb.Create(),
            FleetInitVerb.Create(),
        };

    private static Command List()
    {
        var verb = new Command("list", "List all agents with their hardware, their state and their work.");
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var fleet = await FleetReading.ReadAsync(session, cancellationToken);
                var output = parsed.InvocationConfiguration.Output;
                if (asking.IsJson(parsed))
                {
                    output.WriteLine($"[{string.Join(",\n", fleet.Select(Json))}]");
                }
                else
                {
                    Terminal.Show(output, Table(fleet));
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Command Show()
    {
        var verb = new Command("show", "Show everything that an agent reports, as JSON.");
        var name = Name();
        verb.Add(name);
        var asking = new OperatorArguments(verb, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var agent = await FindAsync(session, parsed.GetValue(name)!, cancellationToken); // The argument is required.
                parsed.InvocationConfiguration.Output.WriteLine(Json(agent));
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Command Watch()
    {
        var verb = new Command("watch", "Show all agents and keep the list up to date until you press Ctrl+C.");
        var asking = new OperatorArguments(verb, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var output = parsed.InvocationConfiguration.Output;
                if (Terminal.IsInteractive(output))
                {
                    await AnsiConsole
                        .Live(new Text("waiting for the agents' messages"))
                        .StartAsync(live => FollowAsync(session, (fleet, _) => live.UpdateTarget(Table(fleet)), cancellationToken));
                }
                else
                {
                    await FollowAsync(session, (_, line) => output.WriteLine(line), cancellationToken);
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Command Drain()
    {
        var verb = new Command("drain", "Move an agent's work to other agents, and give it no new work.");
        var name = Name();
        var undo = new Option<bool>("--undo") { Description = "give the agent work again" };
        verb.Add(name);
        verb.Add(undo);
        var asking = new OperatorArguments(verb, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var agent = await FindAsync(session, parsed.GetValue(name)!, cancellationToken); // The argument is required.
                var configs = await ControllerConfigs.ReadAsync(session, cancellationToken);
                var config = await configs.ChangeAsync(
                    known =>
                    {
                        var others = known.Draining.Where(other => other != agent.Birth.Agent);
                        return known with
                        {
                            Draining = parsed.GetValue(undo)
                                ? [.. others]
                                : [.. others.Append(agent.Birth.Agent).Order(StringComparer.Ordinal)],
                        };
                    },
                    cancellationToken
                );
                var output = parsed.InvocationConfiguration.Output;
                output.WriteLine(config.Draining.Count == 0 ? "no agent is drained" : $"drained: {string.Join(", ", config.Draining)}");
                if (!parsed.GetValue(undo) && agent.IsUp)
                {
                    output.WriteLine(await DrainReport.WaitAsync(session, agent.Birth.Agent, cancellationToken));
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Argument<string> Name() => new("AGENT") { Description = "name of the agent" };

    private static async Task<AgentReading> FindAsync(OperatorSession session, string name, CancellationToken cancellationToken)
    {
        var fleet = await FleetReading.ReadAsync(session, cancellationToken);
        var nearest = NearestName.Of(name, fleet.Select(agent => agent.Birth.Agent)) is { } near ? $" (did you mean '{near}'?)" : "";
        return fleet.FirstOrDefault(agent => agent.Birth.Agent == name)
            ?? throw new TopologyException(
                $"there is no agent '{name}' at this broker{nearest}; `flame-edge fleet list` shows those that have announced themselves"
            );
    }

    private static async Task FollowAsync(
        OperatorSession session,
        Action<IReadOnlyList<AgentReading>, string> show,
        CancellationToken cancellationToken
    )
    {
        var notices = new Dictionary<BulletinTopic, Bulletin>();
        try
        {
            await foreach (var notice in session.WatchAsync(FleetReading.Topics, cancellationToken))
            {
                notices[notice.Topic] = notice;
                var fleet = FleetReading.Of(notices, session.Senders);
                if (fleet.FirstOrDefault(agent => agent.Birth.Agent == notice.Topic.Agent?.Value) is { } agent)
                {
                    show(
                        fleet,
                        $"{agent.Birth.Agent}: {agent.Condition}{(agent.State?.Reason is { } why ? $" ({why})" : "")}, {Work(agent)}"
                    );
                }
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // Ctrl+C is the normal way to end the command.
        }
    }

    private static Table Table(IReadOnlyList<AgentReading> fleet)
    {
        var table = Terminal.Table("agent", "state", "profile", "hardware", "memory", "runtimes", "datasets", "work", "why");
        foreach (var agent in fleet)
        {
            var birth = agent.Birth;
            var hardware = agent.Birth.Hardware;
            table.AddRow(
                Terminal.Cell(birth.Agent),
                agent.IsDrained ? $"{agent.Condition}, drained" : agent.Condition,
                Terminal.Cell(birth.Profile ?? "-"),
                Terminal.Cell($"{hardware.Architecture}, {hardware.Cores} cores"),
                $"{(birth.Limits.MemoryBytes ?? hardware.MemoryBytes) / 1e6:0} MB",
                Terminal.Cell(string.Join(", ", birth.Runtimes.Keys)),
                Terminal.Cell(
                    birth.DatasetCount > 3 ? $"{birth.DatasetCount}" : string.Join(", ", birth.Datasets.Select(dataset => dataset.Name))
                ),
                Terminal.Cell(Work(agent)),
                Terminal.Cell(agent.State?.Reason ?? "")
            );
        }

        return table;
    }

    private static string Work(AgentReading agent) =>
        agent.State is not { } state || agent.Condition == "lost" || (state.Work.Count == 0 && state.WorkCount is null)
            ? "no work"
            : string.Join(
                ", ",
                state.WorkCount?.Select(pair => $"{pair.Value} {pair.Key}")
                    ?? state.Work.CountBy(work => work.Phase).Select(pair => $"{pair.Value} {JobViews.Word(pair.Key)}")
            );

    private static string Json(AgentReading agent)
    {
        var name = agent.Birth.Agent;
        var isDrained = agent.IsDrained ? "true" : "false";
        var birth = Encoding.UTF8.GetString(FleetJson.Write(agent.Birth, FleetJson.Default.AgentBirth));
        var state = agent.State is null ? "null" : Encoding.UTF8.GetString(FleetJson.Write(agent.State, FleetJson.Default.AgentState));
        return $$"""{"agent":"{{name}}","condition":"{{agent.Condition}}","isDrained":{{isDrained}},"birth":{{birth}},"state":{{state}}}""";
    }
}
