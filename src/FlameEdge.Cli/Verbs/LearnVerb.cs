using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Learning;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Watching;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>learn</c>: lets all gateways with one dataset learn together.</summary>
internal static class LearnVerb
{
    public static Command Create()
    {
        var verb = new Command("learn", "Let all gateways with one dataset learn together, and show which of them knows which class.");
        var dataset = new Argument<string>("DATASET") { Description = "name of the dataset, as 'flame-edge watch' has printed it" };
        var shared = new Option<bool>("--shared")
        {
            Description = "train one model for all gateways, again every hour; by default each has its own, and borrows faults",
        };
        var folder = new Option<string?>("--folder") { Description = "folder for the job's file; by default flame-edge", HelpName = "DIR" };
        verb.Add(dataset);
        verb.Add(shared);
        verb.Add(folder);
        var corrections = new CorrectionArguments(verb);
        var asking = new OperatorArguments(verb, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var (ofClass, undo) = corrections.Read(parsed, parsed.GetValue(shared));
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var correct = new CorrectCommand(
                    session,
                    parsed.GetRequiredValue(dataset),
                    parsed.InvocationConfiguration.Output,
                    asking.Timeout(parsed)
                );
                if (ofClass is not null)
                {
                    return await correct.ChangeAsync(ofClass, cancellationToken);
                }

                if (undo is not null)
                {
                    return await correct.UndoAsync(undo, cancellationToken);
                }

                var command = new LearnCommand(session, parsed.InvocationConfiguration.Output, parsed.InvocationConfiguration.Error)
                {
                    Folder = parsed.GetValue(folder) ?? WatchFolder.Here.Root,
                    Prefix = asking.Broker.Prefix(parsed),
                    Timeout = asking.Timeout(parsed),
                };
                await command.RunAsync(parsed.GetRequiredValue(dataset), parsed.GetValue(shared), cancellationToken);
                return ExitCode.Ok;
            }
        );
        return verb;
    }
}
