using System.CommandLine;
using System.IO.Enumeration;
using System.Text;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Diagnostics;
using FlameEdge.Operating;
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
        var from = new Option<string?>("--from")
        {
            Description = "start from the configurations in this file, which --format json wrote; use it to move a fleet to another broker",
            HelpName = "FILE",
        };
        var verb = new Command("config", "Show the configuration that was posted for agents, or change some of its keys.")
        {
            pattern,
            set,
            remove,
            replace,
            from,
        };
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var change = ConfigChange.Of(parsed.GetValue(set) ?? [], parsed.GetValue(remove) ?? []);
                var isNew = parsed.GetValue(replace);
                var output = parsed.InvocationConfiguration.Output;
                var saved = parsed.GetValue(from) is { } file ? ConfigTexts.Read(file) : null;
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var texts = await ConfigTexts.ReadAsync(
                    session,
                    name => FileSystemName.MatchesSimpleExpression(parsed.GetValue(pattern), name, ignoreCase: false),
                    saved,
                    cancellationToken
                );
                if (texts.Count == 0)
                {
                    throw new TopologyException(
                        $"no agent at this broker is named '{parsed.GetValue(pattern)}'; `flame-edge fleet list` shows those that have announced themselves"
                    );
                }

                texts = await ConfigTexts.CompleteAsync(session, texts, asking.Timeout(parsed), cancellationToken);
                if (change.IsEmpty && !isNew && saved is null)
                {
                    Show(output, texts, asking.IsJson(parsed));

                    // A file that lacks a text must not look complete.
                    texts.FirstOrDefault(static text => text.IsLost)?.RequireWhole();
                    return ExitCode.Ok;
                }

                var changed = await PostChangesAsync(session, texts, change, isNew, cancellationToken);
                return await ReportAsync(
                    session,
                    texts,
                    changed,
                    asking.Timeout(parsed),
                    parsed.InvocationConfiguration,
                    cancellationToken
                );
            }
        );
        return verb;
    }

    private static Option<string[]> SetOption() =>
        new("--set")
        {
            Description =
                "set a key, such as labels.room=kitchen or monitors.DATASET.model=JOB; "
                + "write lists and mappings as JSON; can be given several times",
            HelpName = "KEY=VALUE",
        };

    private static async Task<Dictionary<string, byte[]>> PostChangesAsync(
        OperatorSession session,
        IReadOnlyList<PostedConfig> texts,
        ConfigChange change,
        bool isNew,
        CancellationToken cancellationToken
    )
    {
        // Build all texts before publishing the first, because a partial change is hard to notice.
        var changed = texts.ToDictionary(
            text => text.Agent,
            text => text.Stamped(change.Apply(isNew ? default : text.RequireWhole(), text.Agent), TimeProvider.System.GetUtcNow()),
            StringComparer.Ordinal
        );
        if (changed.FirstOrDefault(text => text.Value.Length > BulletinTopic.MaximumConfigBytes) is { Key: { } longest })
        {
            throw new TopologyException(
                $"the text for {longest} would have more than {BulletinTopic.MaximumConfigBytes >> 10} KiB, which no agent reads; nothing was posted"
            );
        }

        foreach (var (agent, json) in changed)
        {
            await session.Bulletin.PostAsync(BulletinTopic.OfFleet(new AgentId(agent), BulletinKind.Config), json, cancellationToken);
        }

        return changed;
    }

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
            output.WriteLine($"{text.Agent}: {(text.Json.IsEmpty ? "nothing is posted" : Encoding.UTF8.GetString(text.Json.Span))}");
        }
    }

    private static async Task<int> ReportAsync(
        OperatorSession session,
        IReadOnlyList<PostedConfig> texts,
        Dictionary<string, byte[]> changed,
        TimeSpan patience,
        InvocationConfiguration streams,
        CancellationToken cancellationToken
    )
    {
        var output = streams.Output;
        var present = texts.Where(text => text.IsUp).ToDictionary(text => text.Agent, text => changed[text.Agent], StringComparer.Ordinal);
        var answers = present.Count == 0 ? null : await ConfigAnswers.ReadAsync(session, present, patience, cancellationToken);
        var code = ExitCode.Ok;
        foreach (var agent in texts.Select(text => text.Agent))
        {
            if (!present.ContainsKey(agent))
            {
                output.WriteLine($"{agent}: posted; it is offline and reads the text when it is back");
            }
            else if (answers?.GetValueOrDefault(agent) is not { } report)
            {
                output.WriteLine(
                    $"{agent}: posted, but it has not answered within {patience.TotalSeconds:0.#} s; "
                        + $"`flame-edge fleet show {agent}` shows which configuration it uses"
                );
                if (code == ExitCode.Ok)
                {
                    code = ExitCode.TimedOut;
                }
            }
            else if (report.Refused.Count > 0)
            {
                output.WriteLine($"{agent}: refuses {string.Join("; ", report.Refused.Select(key => $"{key.Key}: {key.Why}"))}");
                code = ExitCode.BadJob;
            }
            else
            {
                output.WriteLine(
                    $"{agent}: in force{(report.NeedsRestart.Count > 0 ? $"; after its next start: {string.Join(", ", report.NeedsRestart)}" : string.Empty)}"
                );
            }
        }

        foreach (var text in texts)
        {
            RemovedItems.Warn(text, changed[text.Agent], answers?.GetValueOrDefault(text.Agent), streams.Error);
        }

        return code;
    }
}
