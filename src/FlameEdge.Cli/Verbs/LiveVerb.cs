using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Live;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>live</c>: shows the devices that agents monitor, on an interactive screen, as lines, or as JSON.</summary>
internal static class LiveVerb
{
    public static Command Create()
    {
        var agents = new Option<string>("--agent")
        {
            Description = "show only the devices of this agent, or of all agents that match a pattern in quotes, such as 'kitchen-*'",
            DefaultValueFactory = _ => "*",
            HelpName = "NAME",
        };
        var list = new Option<bool>("--list") { Description = "show all devices once, and end" };
        var verb = new Command(
            "live",
            "Show the sensors that agents monitor, alarms first, and keep the list up to date. On a terminal, keys answer questions and send commands."
        )
        {
            agents,
            list,
        };
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var feed = new SelectedAgents(session, parsed.GetValue(agents)).NewFeed();
                var streams = parsed.InvocationConfiguration;
                if (!asking.IsJson(parsed) && !parsed.GetValue(list) && Terminal.IsInteractive(streams.Output))
                {
                    await ShowAsync(session, feed, cancellationToken);
                }
                else
                {
                    await new LiveLines(streams, asking.IsJson(parsed), TimeProvider.System).WriteAsync(
                        feed,
                        parsed.GetValue(list),
                        cancellationToken
                    );
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Task ShowAsync(OperatorSession session, LiveFeed feed, CancellationToken cancellationToken)
    {
        var screen = new LiveScreen(new DeviceText(TimeProvider.System));
        var loop = new ScreenLoop(
            feed,
            new RequestSender(session.Session.Live, session.Bulletin),
            () => session.Session.IsConnected,
            TimeProvider.System
        );
        return AnsiConsole
            .Live(new Text("waiting for the broker"))
            .StartAsync(live =>
                loop.RunAsync(
                    screen,
                    KeyReader.Start(),
                    () => live.UpdateTarget(screen.Render(Console.WindowWidth, Console.WindowHeight)),
                    cancellationToken
                )
            );
    }
}
