using System.CommandLine;
using FlameEdge.Agent.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Searching;

/// <summary>The options of <c>watch</c> for the sensor search: the broker, the topics and the listening time.</summary>
internal sealed class SearchArguments
{
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(1);

    private readonly Argument<string[]> _filters = new("FILTER")
    {
        Description = "topics of your sensors, in quotes, such as 'factory/+/cnc-2/#'; by default all topics",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string> _listen = new("--listen")
    {
        Description = "how long to listen before datasets are proposed, such as 30s or 10m",
        HelpName = "DURATION",
        DefaultValueFactory = _ => "30s",
    };

    private readonly Option<bool?> _rebirth = new("--rebirth")
    {
        Description = "send Sparkplug nodes the command to repeat their birth, which names their values; 'false' turns it off again",
    };

    private readonly Option<bool> _list = new("--list") { Description = "print the sensors and their settings, and start nothing" };

    /// <summary>Adds the options to a verb.</summary>
    public SearchArguments(Command verb, bool isOfService = false)
    {
        verb.Add(_filters);
        verb.Add(_listen);
        verb.Add(_rebirth);
        if (!isOfService)
        {
            verb.Add(_list);
        }

        Broker = new(verb, isRequired: isOfService);
        Sensors = new(verb);
    }

    /// <summary>The broker's options.</summary>
    public BrokerArguments Broker { get; }

    /// <summary>The options of the sensors' own broker.</summary>
    public SensorBrokerArguments Sensors { get; }

    /// <summary>True with <c>--list</c>.</summary>
    public bool IsList(ParseResult parsed) => parsed.GetValue(_list);

    /// <summary>The value of <c>--rebirth</c>; null without it.</summary>
    public bool? Rebirth(ParseResult parsed) => parsed.GetValue(_rebirth);

    /// <summary>The filters; empty for all topics.</summary>
    /// <exception cref="TopologyException">A filter is invalid.</exception>
    public IReadOnlyList<string> Filters(ParseResult parsed)
    {
        var filters = parsed.GetValue(_filters) ?? [];
        foreach (var filter in filters)
        {
            if (ProblemOf(filter) is { } problem)
            {
                throw new TopologyException($"'{filter}' is not a topic filter: {problem}");
            }
        }

        return filters;
    }

    /// <summary>How long to listen.</summary>
    /// <exception cref="TopologyException">The value is not a duration of up to a day.</exception>
    public TimeSpan Listening(ParseResult parsed) =>
        Durations.TryParse($"{parsed.GetValue(_listen)}", out var time) && time <= s_longest
            ? time
            : throw new TopologyException($"--listen '{parsed.GetValue(_listen)}' must be a time of up to a day, such as 30s or 10m");

    private static string? ProblemOf(string filter) =>
        filter switch
        {
            { Length: 0 or > TopicFilter.MaxLength } => $"write 1 to {TopicFilter.MaxLength} characters",
            ['-', ..] => "watch has no such option; `flame-edge watch --help` lists them",
            _ when filter.Contains("://", StringComparison.Ordinal) => "write --broker before a broker's address",
            _ when filter.EndsWith(".csv", StringComparison.OrdinalIgnoreCase) => "write --file before a recording",
            _ when filter.Any(char.IsControl) => "remove its control characters",
            _ => TopicFilter.WildcardProblem(filter),
        };
}
