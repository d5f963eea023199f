using System.CommandLine;
using FlameEdge.Cli.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Watching;

/// <summary>The options with which <c>watch</c> runs an agent or the demo.</summary>
internal sealed class WatchArguments
{
    private readonly Option<string?> _name = new("--name")
    {
        Description = "the agent's name at the first start; by default the machine's, with four random digits",
        HelpName = "NAME",
    };
    private readonly Option<bool> _again = new("--again") { Description = "listen again, and add new devices to the settings" };
    private readonly Option<bool> _demo = new("--demo")
    {
        Description = "show three simulated machines, one of which borrows a fault; needs no broker",
    };
    private readonly Option<bool> _stay = new("--stay") { Description = "keep the demo running, with its dashboard" };
    private readonly Option<bool> _wait = new("--wait") { Description = "wait for a missing broker at the first start too" };
    private readonly Option<bool> _health = new("--health")
    {
        Description = "end with 0 if watch and its dashboard run in this folder, and can store",
    };
    private readonly NotifyArguments _notify;
    private readonly PageArguments _page;

    /// <summary>Adds the options to a verb.</summary>
    /// <param name="isOfService">True to leave out the options that a service cannot have.</param>
    public WatchArguments(Command verb, bool isOfService = false)
    {
        _name.Validators.Add(NameOption.Check);
        verb.Add(_name);
        _notify = new(verb);
        Option[] all = isOfService ? [] : [_again, _wait, _health, _demo, _stay];
        Array.ForEach(all, verb.Add);
        _page = new(verb, defaultPort: $"{WatchPage.UsualPort}, or a free one if that is taken", isOfService);
    }

    /// <summary>The value of <c>--name</c>; null without it.</summary>
    public string? Name(ParseResult parsed) => parsed.GetValue(_name);

    public bool IsHealthCheck(ParseResult parsed) => parsed.GetValue(_health);

    public bool IsDemo(ParseResult parsed) => parsed.GetValue(_demo);

    /// <summary>The settings of the demo's page; null without <c>--stay</c>.</summary>
    public PageSettings? DemoPage(ParseResult parsed) => parsed.GetValue(_stay) ? _page.Read(parsed) : null;

    /// <summary>Reads the options for running an agent.</summary>
    /// <exception cref="TopologyException">An option about notifications is wrong.</exception>
    public WatchRequest Read(ParseResult parsed, MqttOptions mqtt, IReadOnlyList<string> filters, TimeSpan listen) =>
        new(mqtt, filters, listen, _page.Read(parsed))
        {
            Name = Name(parsed),
            Notify = _notify.Read(parsed),
            SearchesAgain = parsed.GetValue(_again),
            Waits = parsed.GetValue(_wait),
        };
}
