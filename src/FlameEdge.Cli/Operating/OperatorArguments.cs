using System.CommandLine;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Verbs;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// The options that all fleet verbs share: the broker, the operator's name, the controller, the timeout and the output format.
/// </summary>
internal sealed class OperatorArguments
{
    private readonly BrokerArguments _broker;
    private readonly Option<string?> _name = new("--name")
    {
        Description = "your name at the broker; needed if the broker gives rights by name",
        HelpName = "NAME",
    };
    private readonly Option<string> _controller = new("--controller")
    {
        Description = "name of the controller; without it, a standby that has taken over is found too",
        DefaultValueFactory = _ => "controller",
        HelpName = "NAME",
    };

    private readonly Option<string?> _policy = new("--policy")
    {
        Description = "the fleet's policy file; messages of controllers that it does not list are ignored",
        HelpName = "FILE",
    };
    private readonly Option<double> _timeout = new("--timeout")
    {
        Description = "seconds to wait for the broker and for an answer",
        DefaultValueFactory = _ => 10,
        HelpName = "SECONDS",
        CustomParser = RunOptionChecks.Number(0.001, 86_400),
    };
    private readonly Option<string> _format = new("--format") { Description = "format of the output", DefaultValueFactory = _ => "table" };

    public OperatorArguments(Command verb, bool isBrokerRequired = true, bool hasFormat = true)
    {
        _broker = new(verb, isBrokerRequired);
        _name.Validators.Add(result => Safe("--name", result));
        _controller.Validators.Add(result => Safe("--controller", result));
        verb.Add(_name);
        verb.Add(_controller);
        verb.Add(_policy);
        verb.Add(_timeout);
        if (hasFormat)
        {
            _format.AcceptOnlyFromAmong("table", "json");
            verb.Add(_format);
        }
    }

    /// <summary>The broker's options alone.</summary>
    public BrokerArguments Broker => _broker;

    public bool HasBroker(ParseResult parsed) => _broker.IsGiven(parsed);

    public bool IsJson(ParseResult parsed) => parsed.GetValue(_format) == "json";

    public AgentId Controller(ParseResult parsed) => new(parsed.GetValue(_controller)!); // The option has a default, so it is not null.

    public TimeSpan Timeout(ParseResult parsed) => TimeSpan.FromSeconds(parsed.GetValue(_timeout));

    /// <summary>Connects to the broker.</summary>
    public async Task<OperatorSession> ConnectAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var senders = parsed.GetValue(_policy) is { } path ? AgentPolicy.ReadOfFleet(path).Senders : SenderRules.Open;
        var session = await OperatorSession.VisitAsync(
            _broker.Read(parsed),
            parsed.GetValue(_name),
            Timeout(parsed),
            TimeProvider.System,
            loggers: null,
            cancellationToken
        );
        try
        {
            AgentId? named = parsed.GetResult(_controller) is { Implicit: false } ? Controller(parsed) : null;
            var found = await ActiveController.FindAsync(session, named, senders, Timeout(parsed), cancellationToken);
            return new(session, found.Name, Timeout(parsed)) { Senders = senders, Mismatch = found.Mismatch };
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
