using System.CommandLine;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Verbs;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt;
using FlameEdge.Operating;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Operating;

/// <summary>What every verb over a running fleet shares: the broker, who asks, whom, how long, and how the answer is written.</summary>
internal sealed class OperatorArguments
{
    private readonly BrokerArguments broker;
    private readonly Option<string?> name = new("--name") { Description = "your name at the broker; needed if the broker gives rights by name", HelpName = "NAME" };
    private readonly Option<string> controller = new("--controller")
    {
        Description = "name of the controller; without it, a standby that has taken over is found too",
        DefaultValueFactory = _ => "controller",
        HelpName = "NAME",
    };

    private readonly Option<string?> policy = new("--policy") { Description = "the fleet's policy file; what a controller posts counts only if the file lists it", HelpName = "FILE" };
    private readonly Option<double> timeout = new("--timeout") { Description = "seconds to wait for the broker and for an answer", DefaultValueFactory = _ => 10, HelpName = "SECONDS", CustomParser = RunOptionChecks.Number(0.001, 86_400) };
    private readonly Option<string> format = new("--format") { Description = "format of the output", DefaultValueFactory = _ => "table" };

    public OperatorArguments(Command verb, bool isBrokerRequired = true, bool hasFormat = true)
    {
        broker = new(verb, isBrokerRequired);
        name.Validators.Add(result => Safe("--name", result));
        controller.Validators.Add(result => Safe("--controller", result));
        verb.Add(name);
        verb.Add(controller);
        verb.Add(policy);
        verb.Add(timeout);
        if (hasFormat)
        {
            format.AcceptOnlyFromAmong("table", "json");
            verb.Add(format);
        }
    }

    /// <summary>The broker's options alone.</summary>
    public BrokerArguments Broker => broker;

    public bool HasBroker(ParseResult parsed) => broker.IsGiven(parsed);

    public bool IsJson(ParseResult parsed) => parsed.GetValue(format) == "json";

    public AgentId Controller(ParseResult parsed) => new(parsed.GetValue(controller)!); // not null: it has a default

    public TimeSpan Timeout(ParseResult parsed) => TimeSpan.FromSeconds(parsed.GetValue(timeout));

    /// <summary>Connects to the broker.</summary>
    public async Task<OperatorSession> ConnectAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var senders = parsed.GetValue(policy) is { } path ? AgentPolicy.ReadOfFleet(path).Senders : SenderRules.Open;
        var session = await OperatorSession.VisitAsync(broker.Read(parsed), parsed.GetValue(name), Timeout(parsed), TimeProvider.System, loggers: null, cancellationToken);
        try
        {
            var isNamed = parsed.GetResult(controller) is { Implicit: false };
            var asked = isNamed ? Controller(parsed) : await ActiveController.FindAsync(session, senders, Timeout(parsed), cancellationToken);
            return new(session, asked, Timeout(parsed)) { Senders = senders };
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }

    private static void Safe(string option, System.CommandLine.Parsing.OptionResult result)
    {
        if (result.Tokens is [var token] && !SafeName.IsSafe(token.Value))
        {
            result.AddError($"{option} '{token.Value}' cannot be a topic level: write 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes");
        }
    }
}
