using System.CommandLine;
using System.IO.Enumeration;
using System.Text;
using FlameEdge.Agent;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>fleet config</c>: shows and changes the texts of agents' <c>config</c> topics.</summary>
internal static class FleetConfigVerb
{
    public static Command Create()
    {
        var pattern = new Argument<string>("AGENTS")
        {
            Description = "an agent's name, or a pattern with * in quotes, such as 'kitchen-*'",
        };
        var set = SetOption();
        var remove = new Option<string[]>("--remove")
        {
            Description = "remove a key, so that the gateway uses its own value again; can be given several times",
            HelpName = "KEY",
        };
        var replace = new Option<bool>("--replace") { Description = "remove all keys that --set does not name" };
        var from = FromOption();
        var like = LikeOption();
        var verb = new Command("config", "Show the configuration that was published for agents, or change some of its keys.")
        {
            pattern,
            set,
            remove,
            replace,
            from,
            like,
        };
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var change = ConfigChange.Of(parsed.GetValue(set) ?? [], parsed.GetValue(remove) ?? []);
                var wanted = parsed.GetValue(pattern)!; // The argument is required.
                var isNew = parsed.GetValue(replace);
                var model = parsed.GetValue(like);
                if (model is not null && (isNew || parsed.GetValue(from) is not null))
                {
                    throw new TopologyException("--like, --from and --replace each choose the text to start from; give only one of them");
                }

                var streams = parsed.InvocationConfiguration;
                var timeout = asking.Timeout(parsed);
                var saved = parsed.GetValue(from) is { } file ? ConfigTexts.Read(file) : null;
                var isShown = change.IsEmpty && !isNew && saved is null && model is null;
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var texts = await ConfigTexts.ReadAsync(
                    session,
                    name => FileSystemName.MatchesSimpleExpression(wanted, name, ignoreCase: false),
                    saved,
                    cancellationToken
                );
                if (texts.Count == 0)
                {
                    var absent = saved is null ? await AbsentAsync(session, wanted, isShown, model is not null, cancellationToken) : null;
                    texts = [absent ?? throw NoSuchAgent(wanted)];
                }

                var copied = model is null ? null : await LikeAsync(session, model, timeout, streams.Error, cancellationToken);
                texts = await ConfigTexts.CompleteAsync(session, texts, timeout, cancellationToken);
                if (isShown)
                {
                    Show(streams.Output, texts, asking.IsJson(parsed));

                    // A file that lacks a text must not look complete.
                    texts.FirstOrDefault(static text => text.IsLost)?.RequireWhole();
                    return ExitCode.Ok;
                }

                var changed = await ConfigPosting.PostAsync(session, texts, change, StartOf, cancellationToken);
                return await ConfigPosting.ReportAsync(session, texts, changed, timeout, streams, cancellationToken);

                ReadOnlyMemory<byte> StartOf(PostedConfig text) => copied?.Json ?? (isNew ? default : text.RequireWhole());
            }
        );
        return verb;
    }

    private static TopologyException NoSuchAgent(string name) =>
        new($"no agent at this broker is named '{name}'; `flame-edge fleet list` shows those that have announced themselves");

    // A gateway that has not announced itself may have a text that waits for it, or one that the controller keeps.
    private static async Task<PostedConfig?> AbsentAsync(
        OperatorSession session,
        string name,
        bool isShown,
        bool mayBeNew,
        CancellationToken cancellationToken
    )
    {
        if (
            !SafeName.IsSafe(name)
            || await ConfigTexts.ReadNamedAsync(session, [name], cancellationToken) is not [{ IsNoAgent: false } text]
        )
        {
            return null;
        }

        return mayBeNew || !text.Json.IsEmpty ? text
            : isShown ? await (await RetiredTexts.OpenAsync(session, cancellationToken)).FindAsync(text, cancellationToken)
            : null;
    }

    private static async Task<PostedConfig> LikeAsync(
        OperatorSession session,
        string name,
        TimeSpan timeout,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        if (
            !SafeName.IsSafe(name)
            || await ConfigTexts.ReadNamedAsync(session, [name], cancellationToken) is not [{ IsNoAgent: false } text]
        )
        {
            throw NoSuchAgent(name);
        }

        text = (await ConfigTexts.CompleteAsync(session, [text], timeout, cancellationToken))[0];
        if (text.RequireWhole().IsEmpty)
        {
            var retired = await RetiredTexts.OpenAsync(session, cancellationToken);
            text = await retired.FindAsync(text, cancellationToken)
                ?? throw new TopologyException(
                    $"--like {name}: no configuration is published for it, and {retired.WhyNone}; nothing was published. "
                        + "A gateway's own agent.json is not copied"
                );
        }

        text.RequireObject();
        if (text.SignatureFault(session.Senders) is { } fault)
        {
            await error.WriteLineAsync(
                $"warning: you sign the configuration of {name}, although {fault}. Check it with `flame-edge fleet config {name}`",
                CancellationToken.None
            );
        }

        return text;
    }

    private static Option<string?> FromOption() =>
        new("--from")
        {
            Description = "start from the configurations in this file, which --format json wrote; use it to move a fleet to another broker",
            HelpName = "FILE",
        };

    private static Option<string?> LikeOption() =>
        new("--like")
        {
            Description =
                "start from the configuration of this gateway, which may be retired; AGENTS may name a gateway that is not there yet",
            HelpName = "AGENT",
        };

    private static Option<string[]> SetOption() =>
        new("--set")
        {
            Description =
                "set a key, such as labels.room=kitchen or monitors.DATASET.model=JOB; "
                + "write lists and mappings as JSON; can be given several times",
            HelpName = "KEY=VALUE",
        };

    private static void Show(TextWriter output, IReadOnlyList<PostedConfig> texts, bool isJson)
    {
        if (isJson)
        {
            var members = texts
                .Where(text => !text.Json.IsEmpty)
                .Select(text => $"\"{text.Agent}\":{Encoding.UTF8.GetString(text.RequireObject().Span)}");
            output.WriteLine("{" + string.Join(",\n", members) + "}");
            return;
        }

        foreach (var text in texts)
        {
            output.WriteLine($"{text.Agent}: {(text.Json.IsEmpty ? "nothing is published" : Encoding.UTF8.GetString(text.Json.Span))}");
        }
    }
}
