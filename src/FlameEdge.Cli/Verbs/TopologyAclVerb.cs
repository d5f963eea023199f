using System.CommandLine;
using System.CommandLine.Parsing;
using FlameEdge.Agent;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Securing;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Access;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>topology acl</c>: writes the minimal rights that a fleet needs for all its jobs, in the broker's own format.</summary>
internal static class TopologyAclVerb
{
    private readonly record struct Options(
        Option<string[]> Agents,
        Option<bool> Fleet,
        Option<string[]> Controllers,
        Option<string[]> Operators,
        MemberArguments Members,
        AccessArguments Access,
        Option<string?> Policy,
        Option<string?> Out,
        Option<bool> Remove,
        Option<string?> Name
    );

    public static Command Create()
    {
        var options = new Options(
            MemberArguments.Names("--agents", "names of the agents"),
            new("--fleet") { Description = "also all agents that have announced themselves at the broker (--broker)" },
            MemberArguments.Names("--controllers", "names of the controllers"),
            MemberArguments.Names("--operators", "names of the operators, who submit jobs and configure agents"),
            new(),
            new(
                isProductRequired: true,
                "change the rights of the running broker, with the login of this administrator (mosquitto-dynsec, rabbitmq)"
            ),
            new("--policy") { Description = "the fleet's policy file, whose controllers and operators get rights too", HelpName = "FILE" },
            new("--out")
            {
                Description = "file to write; its passwords and users from outside the fleet stay. By default standard output",
                HelpName = "FILE",
            },
            new("--remove")
            {
                Description =
                    "delete users that you do not name: with --apply those that FlameEdge created for this fleet, "
                    + "with --out all; by default they are only listed",
            },
            new("--name")
            {
                Description = "for --fleet: your name at the broker; needed if the broker gives rights by name",
                HelpName = "NAME",
            }
        );
        var verb = new Command("acl", "Write the access rights that a fleet needs at its broker, and no others.");
        Option[] own =
        [
            options.Agents,
            options.Fleet,
            options.Controllers,
            options.Operators,
            options.Policy,
            options.Out,
            options.Remove,
            options.Name,
        ];
        foreach (var option in own.Concat(options.Access.All))
        {
            verb.Add(option);
        }

        options.Members.AddTo(verb);
        var broker = new BrokerArguments(verb, isRequired: false);
        verb.SetAction((parsed, cancellationToken) => RunAsync(options, broker, parsed, cancellationToken));
        return verb;
    }

    private static async Task<int> RunAsync(
        Options options,
        BrokerArguments broker,
        ParseResult parsed,
        CancellationToken cancellationToken
    )
    {
        // The rights file of a fleet's folder keeps its controllers and operators, unless the command names others.
        var fleet = KnownFleet.Of(parsed.GetValue(options.Out), parsed.GetValue(options.Policy));
        var hasNoNames = Split(parsed.GetValue(options.Controllers)).Count + Split(parsed.GetValue(options.Operators)).Count == 0;
        var policyFile = parsed.GetValue(options.Policy) ?? (hasNoNames ? fleet?.Policy : null);
        var policy = policyFile is null ? new() : AgentPolicy.ReadOfFleet(policyFile);
        if (parsed.GetValue(options.Remove) && !options.Access.IsApplied(parsed) && parsed.GetValue(options.Out) is null)
        {
            throw new TopologyException(
                "--remove deletes users at a running broker or in a file: name the administrator with --apply, or the file with --out"
            );
        }

        var agents = await AgentsAsync(options, broker, policy, parsed, cancellationToken);
        var named = options.Members.Read(parsed);
        var members = fleet?.MembersWith(named, parsed.InvocationConfiguration.Error) ?? named;
        var list = members.RightsWith(
            new AccessRequest
            {
                Prefix = broker.Prefix(parsed),
                Agents = [.. agents.Distinct()],
                Controllers = Split(parsed.GetValue(options.Controllers), policy.Controllers),
                Operators = Split(parsed.GetValue(options.Operators), policy.Operators),
            }
        );
        members.Warnings(list, agents).ToList().ForEach(parsed.InvocationConfiguration.Error.WriteLine);
        if (options.Access.IsApplied(parsed))
        {
            return await ApplyAsync(options, broker, list, parsed, cancellationToken);
        }

        await WriteAsync(options, list, broker.Prefix(parsed), parsed);
        if (fleet is { IsWritten: true })
        {
            members.Write(fleet.Folder);
        }

        return ExitCode.Ok;
    }

    private static async Task<List<AgentId>> AgentsAsync(
        Options options,
        BrokerArguments broker,
        AgentPolicy policy,
        ParseResult parsed,
        CancellationToken cancellationToken
    )
    {
        var agents = Split(parsed.GetValue(options.Agents));
        if (parsed.GetValue(options.Fleet))
        {
            agents =
            [
                .. agents,
                .. await FleetAsync(
                    AccessArguments.ReadBroker(broker, parsed, "--fleet"),
                    parsed.GetValue(options.Name),
                    policy.Senders,
                    [.. Split(parsed.GetValue(options.Controllers), policy.Controllers)],
                    cancellationToken
                ),
            ];
        }

        if (agents.Count == 0)
        {
            throw new TopologyException("no agents are named: name agents with --agents a,b,c, or read them from the broker with --fleet");
        }

        return agents;
    }

    private static async Task WriteAsync(Options options, AccessList list, string prefix, ParseResult parsed)
    {
        var writer = AccessWriters.All[options.Access.Product(parsed)];
        if (parsed.GetValue(options.Out) is not { } file)
        {
            await parsed.InvocationConfiguration.Output.WriteAsync(writer.Write(list));
        }
        else
        {
            new RightsFile(file, writer).Rewrite(list, prefix, parsed.GetValue(options.Remove), parsed.InvocationConfiguration.Error);
        }

        await parsed.InvocationConfiguration.Error.WriteLineAsync($"rights of {list.Users.Count} users; {writer.Advice}");
    }

    private static async Task<int> ApplyAsync(
        Options options,
        BrokerArguments broker,
        AccessList list,
        ParseResult parsed,
        CancellationToken cancellationToken
    )
    {
        await using var store = await options.Access.OpenAsync(broker, parsed, cancellationToken);
        return await new AccessUpdate(store, parsed.InvocationConfiguration.Error).RunAsync(
            list,
            parsed.GetValue(options.Remove),
            cancellationToken
        );
    }

    private static List<AgentId> Split(string[]? names, IReadOnlyList<string>? more = null) =>
        [.. MemberArguments.Split(names).Union(more ?? []).Select(name => new AgentId(name))];

    /// <summary>Returns the agents that have a retained birth message and are not retired.</summary>
    private static async Task<IEnumerable<AgentId>> FleetAsync(
        MqttOptions broker,
        string? name,
        SenderRules senders,
        IReadOnlyList<AgentId> controllers,
        CancellationToken cancellationToken
    )
    {
        // Without --name, use a random name, so that this connection does not replace another client's.
        var self = new AgentId(name ?? $"acl-{Guid.NewGuid():n}"[..20]);
        await using var session = new OperatorSession(
            await OperatorSession.VisitAsync(
                broker,
                self.Value,
                broker.StartTimeout,
                TimeProvider.System,
                loggers: null,
                cancellationToken
            ),
            new AgentId("controller"),
            broker.StartTimeout
        )
        {
            Senders = senders,
        };
        var retired = await RetiredAsync(session, controllers, cancellationToken);
        var found = (await FleetReading.ReadAsync(session, cancellationToken))
            .Where(agent => !retired.Contains(agent.Birth.Agent))
            .ToList();
        if (
            found
                .Where(static agent => agent.Birth.Protocol < Protocol.FirstWithPresentTopics)
                .Select(static agent => agent.Birth.Agent)
                .ToList()
            is [_, ..] old
        )
        {
            throw new TopologyException(
                $"these rights would lock out older agents: upgrade {Control.Jobs.Placement.Names(old)} first, "
                    + "or retire them with `flame-edge fleet forget`"
            );
        }

        return found.Count > 0
            ? found.Select(agent => new AgentId(agent.Birth.Agent))
            : throw new TopologyException(
                $"'{self}' finds no agent at the broker: "
                    + $"if the broker has users, connect as an operator (--name) with the right to read {broker.Prefix}/fleet/#, "
                    + "or name the agents with --agents"
            );
    }

    // Retired agents may still have retained messages at the broker, or may publish them again.
    private static async Task<HashSet<string>> RetiredAsync(
        OperatorSession session,
        IReadOnlyList<AgentId> controllers,
        CancellationToken cancellationToken
    )
    {
        var notices =
            controllers.Count == 0
                ? new Dictionary<BulletinTopic, Bulletin>()
                : await session.ReadAsync(
                    [.. controllers.Select(name => BulletinTopic.OfFleet(name, BulletinKind.Config))],
                    cancellationToken
                );
        return
        [
            .. notices
                .Values.SelectMany(notice =>
                    FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerConfig)?.Forgotten ?? new Dictionary<string, bool>()
                )
                .Where(agent => agent.Value)
                .Select(agent => agent.Key),
        ];
    }
}
