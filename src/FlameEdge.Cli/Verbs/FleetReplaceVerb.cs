using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>fleet replace</c>: gives the work of one gateway to another, or renames a gateway.</summary>
internal static class FleetReplaceVerb
{
    public static Command Create()
    {
        var former = new Argument<string>("OLD") { Description = "the former gateway, or the former name of the same gateway" };
        var agent = new Argument<string>("NEW")
        {
            Description = "the gateway that takes its place; run this command before its agent starts for the first time",
        };
        var verb = new Command("replace", "Give the work and the configuration of a gateway to another one, and retire the former.")
        {
            former,
            agent,
        };
        var asking = new OperatorArguments(verb, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var old = parsed.GetValue(former)!;
                var next = parsed.GetValue(agent)!; // Both arguments are required.
                if (!SafeName.IsSafe(next) || old == next)
                {
                    throw new TopologyException($"'{next}' cannot replace '{old}': give the name of another gateway");
                }

                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var handover = await ConfigHandover.OpenAsync(
                    session,
                    asking.Timeout(parsed),
                    parsed.InvocationConfiguration,
                    cancellationToken
                );
                var heir = (await ConfigTexts.ReadNamedAsync(session, [next], cancellationToken))[0];
                if (heir.IsNoAgent)
                {
                    throw new TopologyException($"'{next}' is a controller or an operator, which cannot do a gateway's work");
                }

                var configs = await ControllerConfigs.RequireAsync(session, cancellationToken);
                await handover.RequireAsync(configs, old, cancellationToken);
                var text = await handover.ReadAsync(old, cancellationToken);
                var copy = await handover.CopyAsync(text, heir, cancellationToken);
                await configs.ChangeAsync(
                    config =>
                        config with
                        {
                            // If the new name was replaced or retired before, it becomes active again.
                            Replaced = new SortedDictionary<string, string>(
                                (config.Replaced ?? new Dictionary<string, string>())
                                    .Where(pair => pair.Key != next)
                                    .ToDictionary(StringComparer.Ordinal),
                                StringComparer.Ordinal
                            )
                            {
                                [old] = next,
                            },
                            Forgotten = new SortedDictionary<string, bool>(
                                (config.Forgotten ?? new Dictionary<string, bool>())
                                    .Where(pair => pair.Key != next)
                                    .ToDictionary(StringComparer.Ordinal),
                                StringComparer.Ordinal
                            )
                            {
                                [old] = true,
                            },
                        },
                    cancellationToken
                );
                parsed.InvocationConfiguration.Output.WriteLine(
                    $"{next} replaces {old}, which gets no more work. "
                        + $"Its certificate and rights stay until `flame-edge fleet forget {old}` takes them away"
                );
                await handover.ReportCopyAsync(text, heir, copy, cancellationToken);
                return ExitCode.Ok;
            }
        );
        return verb;
    }
}
