using System.CommandLine;
using FlameEdge.Agent.Settings;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Searching;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Watching;

/// <summary>
/// Refuses options of <c>watch</c> that would have no effect. Broker options are always accepted, because a settings file adds them.
/// </summary>
/// <param name="ofReplay">The options for recordings.</param>
internal sealed class WatchModes(IReadOnlyList<string> ofReplay)
{
    private const string Filter = "a filter";

    private static readonly string[] s_search = [Filter, "--listen", "--rebirth", "--name"];
    private static readonly string[] s_page =
    [
        "--port",
        "--address",
        "--page-password-file",
        "--page-cert-file",
        "--page-key-file",
        "--people-file",
        "--new-page-key",
    ];
    private static readonly string[] s_running =
    [
        .. s_search,
        .. SensorBrokerArguments.Names,
        .. s_page,
        .. NotifyArguments.Names,
        "--again",
        "--wait",
    ];
    private static readonly string[] s_demo = ["--demo", "--stay"];

    /// <summary>The options by what they are for, as the help lists them.</summary>
    public HelpGroup[] Groups =>
        [
            new("Options to watch live sensors:", ["--broker", .. s_search, "--list", "--again", "--wait", "--health"]),
            new("Options for live alarms on a phone:", NotifyArguments.Names),
            new("Options for the connection to the broker:", ["--config", .. ClientSetting.All.Select(static setting => setting.Option)]),
            new("Options for a second broker, which only the sensors use:", [.. SensorBrokerArguments.Names]),
            new("Options for the dashboard, live and with --demo:", s_page),
            new("Options to play recordings, with --file:", ofReplay),
            new("Options for the demo, with --demo:", s_demo),
        ];

    /// <exception cref="TopologyException">The options cannot be combined.</exception>
    public void Check(ParseResult parsed, IReadOnlyList<string> filters)
    {
        (string Flag, IReadOnlyList<string> Options)[] modes =
        [
            ("--file", ofReplay),
            ("--list", ["--list", .. s_search, .. SensorBrokerArguments.Names]),
            ("--health", ["--health"]),
            ("--demo", [.. s_demo, .. s_page]),
        ];
        var given = parsed
            .CommandResult.Command.Options.Where(option => parsed.GetResult(option) is { Implicit: false })
            .Select(static option => option.Name)
            .Concat(filters.Take(1).Select(static _ => Filter))
            .Where(name => s_running.Contains(name) || modes.Any(mode => mode.Options.Contains(name)))
            .ToList();
        var (flag, options) = modes.FirstOrDefault(mode => given.Contains(mode.Flag), (Flag: string.Empty, Options: s_running));
        if (given.Except(options).FirstOrDefault() is { } other)
        {
            throw new TopologyException(
                flag.Length > 0
                    ? $"{other} has no effect with {flag}; remove one of them"
                    : $"{other} needs {modes.First(mode => mode.Options.Contains(other)).Flag}"
            );
        }
    }
}
