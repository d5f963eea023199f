using System.CommandLine;
using FlameEdge.Cli.Alarms;
using FlameEdge.Cli.Operating;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>alarms</c>: prints the journals of a fleet's agents.</summary>
internal static class AlarmsVerb
{
    public static Command Create()
    {
        var since = new Option<string>("--since")
        {
            Description = "how far back to read, such as 8h or 400d, or a local time, such as 2026-11-23 or '2026-11-23 06:00'",
            DefaultValueFactory = _ => "7d",
            HelpName = "TIME",
        };
        var agent = Pattern("--agent", "only this agent, or all that match a pattern in quotes, such as 'kitchen-*'");
        var device = Pattern("--device", "only this device, or all that match a pattern in quotes, such as 'press-*'");
        var json = new Option<bool>("--json") { Description = "write JSON, as --format json does" };
        var csv = new Option<bool>("--csv") { Description = "write CSV for a spreadsheet, with times in UTC" };
        var verb = new Command("alarms", "Show the journal of all agents: alarms, their ends, answers, acknowledgements, notes and pauses.")
        {
            since,
            agent,
            device,
            json,
            csv,
        };
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var isJson = parsed.GetValue(json) || asking.IsJson(parsed);
                if (isJson && parsed.GetValue(csv))
                {
                    throw new TopologyException("the output cannot be both JSON and CSV; remove one of the options");
                }

                var command = new AlarmsCommand(
                    parsed.InvocationConfiguration,
                    JournalPeriod.Read(parsed.GetRequiredValue(since), TimeProvider.System)
                )
                {
                    Agents = parsed.GetRequiredValue(agent),
                    Devices = parsed.GetRequiredValue(device),
                    LinesOf =
                        isJson ? JournalLines.Json
                        : parsed.GetValue(csv) ? JournalLines.Csv
                        : JournalLines.Table,
                };
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                return await command.RunAsync(session, asking.Timeout(parsed), cancellationToken);
            }
        );
        return verb;
    }

    private static Option<string> Pattern(string name, string description) =>
        new(name)
        {
            Description = description,
            DefaultValueFactory = _ => "*",
            HelpName = "NAME",
        };
}
