using System.CommandLine;
using System.CommandLine.Invocation;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Settings;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Hosting;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;

namespace FlameEdge.Agent;

/// <summary>Parses and runs a command line. Every failure becomes one line of text and an exit code.</summary>
internal sealed class CommandLine
{
    // The time for an agent to stop its workers, write its state and disconnect, perhaps with a busy disk. The service manager waits for a
    // minute.
    private static readonly TimeSpan s_shutdownTimeout = TimeSpan.FromSeconds(30);
    private readonly Command _verbs;

    public CommandLine(RootCommand verbs, IReadOnlyList<IEngine> engines)
    {
        verbs.Options.OfType<VersionOption>().Single().Action = new VersionAction(engines);
        _verbs = verbs.Subcommands.Any(verb => verb.Name == verbs.Name) ? Renamed(verbs) : verbs;
    }

    /// <summary>Runs the command line and returns the process's exit code (<see cref="ExitCode"/>).</summary>
    public async Task<int> RunAsync(string[] args, TextWriter output, TextWriter error, CancellationToken cancellationToken)
    {
        using var process = OwnProcess.Claim();
        await using var plainOutput = new PlainWriter(output);
        await using var plainError = new PlainWriter(error);
        return await InvokeAsync(args, plainOutput, plainError, cancellationToken);
    }

    private async Task<int> InvokeAsync(string[] args, TextWriter output, TextWriter error, CancellationToken cancellationToken)
    {
        var written = args.Select(WithHome).ToList();
        var parsed = _verbs.Parse(written);
        try
        {
            var settings = NeedsSettings(parsed) ? ClientSettings.Missing(parsed) : [];
            if (settings.Count != 0)
            {
                parsed = _verbs.Parse(Completed(written, settings));
            }

            if (parsed.Action is ParseErrorAction)
            {
                foreach (var problem in ParseFaults.Of(parsed))
                {
                    var places = settings
                        .Where(setting => problem.Contains(setting.Option, StringComparison.Ordinal))
                        .Select(setting => $"{setting.Option} comes from {setting.Value.Place}; ");
                    await error.WriteLineAsync(
                        Passwords.Hide(
                            $"{problem} ({string.Concat(places)}{ClientSettings.HintFor(parsed, problem)}{ParseFaults.Help(parsed)})"
                        ),
                        CancellationToken.None
                    );
                }

                return ExitCode.BadJob;
            }

            var streams = new InvocationConfiguration
            {
                Output = output,
                Error = error,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = s_shutdownTimeout,
            };
            await using var returning = FreedMemory.GiveBackRegularly(TimeProvider.System);
            return await parsed.InvokeAsync(streams, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            await error.WriteLineAsync(
                parsed.CommandResult.Command.Options.Any(static option => option.Name == "--resume")
                    ? "interrupted; finished rounds are kept, continue with --resume"
                    : "interrupted",
                CancellationToken.None
            );
            return ExitCode.Interrupted;
        }
        catch (OutOfMemoryException)
        {
            await error.WriteLineAsync(
                "out of memory; make the model, the batch or the data smaller, or use more memory",
                CancellationToken.None
            );
            return ExitCode.JobFailed;
        }
        catch (Exception exception)
        {
            var message = Passwords.Hide(exception.Message.ReplaceLineEndings(" "));
            await error.WriteLineAsync(
                exception is FlameEdgeException or IOException or UnauthorizedAccessException or DllNotFoundException
                    ? message
                    : $"an error in FlameEdge itself: {exception.GetType().Name}: {message} "
                        + "Please report it with this line and the job file.",
                CancellationToken.None
            );
            return ExitCodes.Of(exception);
        }
    }

    // The root command is named after the user's program, such as learn. The parser fails if a verb has the same name.
    private static Command Renamed(RootCommand verbs)
    {
        var root = new Command("flame-edge", verbs.Description);
        verbs.Options.ToList().ForEach(root.Options.Add);
        verbs.Subcommands.ToList().ForEach(root.Subcommands.Add);
        return root;
    }

    /// <summary>False if only help or the version is requested. Both must work even with a broken settings file.</summary>
    private static bool NeedsSettings(ParseResult parsed) =>
        parsed.Action is ParseErrorAction || parsed.Action == parsed.CommandResult.Command.Action;

    /// <summary>Adds the settings as options. They are inserted before <c>--</c>, which ends the options.</summary>
    private static List<string> Completed(List<string> written, IReadOnlyList<(string Option, SettingValue Value)> settings)
    {
        var end = written.IndexOf("--");
        List<string> all = [.. written];
        all.InsertRange(end < 0 ? written.Count : end, settings.Select(setting => $"{setting.Option}={setting.Value.Text}"));
        return all;
    }

    /// <summary>
    /// Expands <c>~</c>. Unix shells do this only at the start of a word, so not in <c>--out=~/x</c>. Windows shells never do.
    /// </summary>
    private static string WithHome(string argument) =>
        argument.IndexOf('=', StringComparison.Ordinal) is var at and > 0
            ? argument[..(at + 1)] + HomeFolder.Resolve(argument[(at + 1)..])
            : HomeFolder.Resolve(argument);
}
