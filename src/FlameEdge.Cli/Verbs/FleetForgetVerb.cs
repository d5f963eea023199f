using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Securing;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>fleet forget</c>: retires a gateway. Each step can run alone or be repeated, and prints one line.</summary>
internal static class FleetForgetVerb
{
    public static Command Create()
    {
        var name = new Argument<string>("AGENT") { Description = "name of the agent" };
        var undo = new Option<bool>("--undo") { Description = "take the gateway back, with its configuration" };
        var folder = new Option<string?>("--folder")
        {
            Description = "folder of the certificate authority; the command sets the gateway's certificate aside there and deletes its key",
            HelpName = "DIR",
        };
        var rights = new Option<string?>("--rights")
        {
            Description =
                "the broker's rights file, written by 'topology acl --out'; the command removes the gateway from it (needs --broker-type)",
            HelpName = "FILE",
        };
        var access = new AccessArguments(
            isProductRequired: false,
            "only remove the gateway's rights at the running broker, with the login of this administrator (mosquitto-dynsec, rabbitmq)"
        );
        var verb = new Command("forget", "Retire a gateway: it gets no more work, and its messages, rights and certificate are removed.")
        {
            name,
            undo,
            folder,
            rights,
        };
        foreach (var option in access.All)
        {
            verb.Add(option);
        }

        var asking = new OperatorArguments(verb, hasFormat: false);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var agent = parsed.GetValue(name)!;
                var isBack = parsed.GetValue(undo);
                var output = parsed.InvocationConfiguration.Output;
                if (!SafeName.IsSafe(agent))
                {
                    throw new TopologyException($"'{agent}' cannot be an agent's name; `flame-edge fleet list` shows the agents");
                }

                if (access.IsApplied(parsed))
                {
                    return await TakeRightsAsync(access, asking.Broker, parsed, agent, cancellationToken);
                }

                // Check the inputs of the later steps first, because a partial retirement is hard to notice.
                var file = parsed.GetValue(rights);
                var product = file is null ? string.Empty : access.Product(parsed);
                var authority = parsed.GetValue(folder) is { } path ? PrivateAuthority.Open(path, TimeProvider.System) : null;
                await using (var session = await asking.ConnectAsync(parsed, cancellationToken))
                {
                    await RetireOrTakeBackAsync(
                        session,
                        agent,
                        isBack,
                        asking.Timeout(parsed),
                        parsed.InvocationConfiguration,
                        cancellationToken
                    );
                }

                if (file is not null && !isBack)
                {
                    output.WriteLine(TakeFromFile(file, product, agent));
                }

                if (authority is not null)
                {
                    output.WriteLine(RetireOrRestoreCertificate(authority, agent, isBack));
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static async Task RetireOrTakeBackAsync(
        OperatorSession session,
        string agent,
        bool isBack,
        TimeSpan timeout,
        InvocationConfiguration streams,
        CancellationToken cancellationToken
    )
    {
        if (!session.Senders.MayWork(agent) || agent == session.Controller.Value || agent == session.Self.Value)
        {
            throw new TopologyException(
                $"'{agent}' is a controller or an operator; only gateways are retired. Take the name out of the policy file instead"
            );
        }

        var configs = await ControllerConfigs.RequireAsync(session, cancellationToken);
        var handover = await ConfigHandover.OpenAsync(session, timeout, streams, cancellationToken);
        await handover.RequireAsync(configs, agent, cancellationToken);
        var text = isBack ? null : await handover.ReadAsync(agent, cancellationToken);
        await configs.ChangeAsync(
            config =>
                config with
                {
                    Forgotten = new SortedDictionary<string, bool>(
                        (config.Forgotten ?? new Dictionary<string, bool>()).ToDictionary(StringComparer.Ordinal),
                        StringComparer.Ordinal
                    )
                    {
                        [agent] = !isBack,
                    },
                },
            cancellationToken
        );
        streams.Output.WriteLine(
            isBack
                ? $"controller '{session.Controller}' takes {agent} back"
                : $"controller '{session.Controller}' gives {agent} no more work, and deletes its retained messages"
        );
        await (text is null ? handover.ReportReturnAsync(agent, cancellationToken) : handover.ReportKeptAsync(text, cancellationToken));
    }

    private static async Task<int> TakeRightsAsync(
        AccessArguments access,
        BrokerArguments broker,
        ParseResult parsed,
        string agent,
        CancellationToken cancellationToken
    )
    {
        await using var store = await access.OpenAsync(broker, parsed, cancellationToken);
        var refusals = await store.DeleteAsync([agent], cancellationToken);
        foreach (var refusal in refusals)
        {
            await parsed.InvocationConfiguration.Error.WriteLineAsync(refusal, CancellationToken.None);
        }

        await parsed.InvocationConfiguration.Output.WriteLineAsync(
            refusals.Count == 0 ? $"the broker has removed the rights of {agent}" : $"the broker has not removed the rights of {agent}",
            CancellationToken.None
        );
        return refusals.Count == 0 ? ExitCode.Ok : ExitCode.BrokerUnreachable;
    }

    private static string TakeFromFile(string file, string product, string agent)
    {
        try
        {
            if (RetiredUser.TakeFrom(File.ReadAllText(file), product, agent) is not { } rest)
            {
                return $"{file} gives {agent} no rights";
            }

            new RightsFile(file, AccessWriters.All[product]).Replace(rest);
            return $"{file} gives {agent} no more rights once the broker has read it: {AccessWriters.All[product].Advice}";
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or StateException)
        {
            throw new TopologyException($"the rights file {file} cannot be changed: {exception.Message}", exception);
        }
    }

    private static string RetireOrRestoreCertificate(PrivateAuthority authority, string agent, bool isBack) =>
        isBack
            ? authority.TakeBack(agent)
                ? $"the certificate of {agent} is accepted again; replace it with 'flame-edge identity rotate {agent}'"
                : $"{agent} has no certificate that was set aside"
            : authority.Retire(agent) is { } until
                ? $"{agent} gets no new certificate before its old one expires, at {until.UtcDateTime:u}"
                : $"{agent} has no certificate here";
}
