using System.Collections;
using System.CommandLine;
using FlameEdge.Agent.Configuration;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Verbs;

/// <summary>The options that form an agent's configuration. <c>serve</c> and <c>config explain</c> share them.</summary>
internal sealed class ServeArguments
{
    private readonly Option<string?> _file = new("--config")
    {
        Description = $"configuration file; by default {DefaultPlaces.Here.Config}, if it exists",
        HelpName = "FILE",
    };
    private readonly Option<string[]> _sets = new("--set")
    {
        Description = "set a key of the configuration, such as limits.workers=2; can be given several times",
        HelpName = "key=value",
    };
    private readonly Option<bool> _cluster = new("--cluster") { Description = BrokerArguments.ClusterHelp };
    private readonly (Option<string?> Option, string Key)[] _named =
    [
        (new("--broker") { Description = $"address of the broker: {BrokerList.Form}", HelpName = "URL" }, "broker.url"),
        (new("--name") { Description = "the agent's name; by default the machine's", HelpName = "NAME" }, "name"),
        (new("--prefix") { Description = "first level of every topic of FlameEdge", HelpName = "NAME" }, "prefix"),
        (new("--state") { Description = "folder where the agent keeps its state", HelpName = "DIR" }, "state"),
        (new("--data") { Description = "folder that jobs may read", HelpName = "DIR" }, "data"),
        (new("--profile") { Description = "firmware profile: a file, or the name of a gateway class", HelpName = "NAME" }, "profile"),
    ];

    public ServeArguments(Command verb)
    {
        verb.Add(_file);
        verb.Add(_sets);
        foreach (var (option, _) in _named)
        {
            verb.Add(option);
        }

        verb.Add(_cluster);
        _sets.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => token.Value.IndexOf('=', StringComparison.Ordinal) <= 0))
            {
                result.AddError($"--set {token.Value}: write key=value");
            }
        });
    }

    /// <summary>Reads the local configuration from the file, the drop-ins, the environment and the command line.</summary>
    /// <remarks>Warns about files and settings that the user may expect it to read.</remarks>
    public AgentConfiguration Read(ParseResult parsed, KindCatalog kinds)
    {
        var sources = SourcesOf(parsed, kinds);
        var configuration = sources.Read();
        foreach (var line in sources.UnusedBy(configuration))
        {
            parsed.InvocationConfiguration.Error.WriteLine($"warning: {line}");
        }

        return configuration;
    }

    private ConfigSources SourcesOf(ParseResult parsed, KindCatalog kinds) =>
        new()
        {
            Kinds = kinds,
            File = parsed.GetValue(_file),
            Environment = Environment
                .GetEnvironmentVariables()
                .Cast<DictionaryEntry>()
                .Select(entry => KeyValuePair.Create((string)entry.Key, (string?)entry.Value ?? string.Empty)),
            CommandLine =
            [
                .. _named
                    .Where(pair => parsed.GetValue(pair.Option) is not null)
                    // Options without a value were filtered out above.
                    .Select(pair => (pair.Key, parsed.GetValue(pair.Option)!, pair.Option.Name)),
                .. parsed.GetValue(_cluster) ? [("broker.cluster", "true", _cluster.Name)] : Array.Empty<(string, string, string)>(),
                .. (parsed.GetValue(_sets) ?? []).Select(set =>
                    (
                        set[..set.IndexOf('=', StringComparison.Ordinal)],
                        set[(set.IndexOf('=', StringComparison.Ordinal) + 1)..],
                        $"--set {set.Split('=')[0]}"
                    )
                ),
            ],
        };
}
