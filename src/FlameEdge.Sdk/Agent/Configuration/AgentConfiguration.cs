using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>An agent's configuration: layers, the later above the earlier, and the settings they make.</summary>
internal sealed class AgentConfiguration
{
    private readonly IReadOnlyList<ConfigLayer> _layers;
    private readonly HostTerms? _host;

    /// <param name="layers">The layers, the lowest first.</param>
    /// <param name="kinds">Kinds of the program's own, for its datasets.</param>
    /// <param name="host">What the program that contains the agent decides itself; null for the agent as a program of its own.</param>
    public AgentConfiguration(IReadOnlyList<ConfigLayer> layers, KindCatalog kinds, HostTerms? host = null)
    {
        _layers = layers;
        _host = host;
        Settings = new() { Kinds = kinds };
        var problems = layers.SelectMany(layer => layer.Problems).ToList();
        Values = LayeredValues.Of(layers, kinds, problems);

        // Datasets' relative paths start from the data folder, so they come last.
        foreach (var (path, value) in Values.OrderBy(value => value.Key == "datasets"))
        {
            if (ConfigKeys.Find(path)!.Apply(path, value.Node, Settings) is { } fault) // not null: layers hold known keys only
            {
                problems.Add(new(path, $"{value.Place}: {path} {fault}"));
            }
        }

        if (host is not null)
        {
            problems.AddRange(
                Values
                    .Keys.Where(path => HostTerms.RefusalOf(path) is not null)
                    .Select(path => new ConfigProblem(path, $"{Values[path].Place}: {HostTerms.RefusalOf(path)}"))
            );
            Settings.Datasets = Settings
                .Datasets.Concat(DatasetDeclarations.Read(host.Datasets, Settings.DataFolder, new(), kinds))
                .DistinctBy(dataset => dataset.Key)
                .ToDictionary();
        }

        if (Settings.Name.Length == 0)
        {
            problems.Add(new("name", "the machine's name is not valid as an agent's name; give one with --name"));
        }

        Problems = problems;
    }

    /// <summary>What they make.</summary>
    public AgentSettings Settings { get; }

    /// <summary>Every key that is set, with the value that holds.</summary>
    public IReadOnlyDictionary<string, ConfigValue> Values { get; }

    /// <summary>The datasets, sensors and monitors, each as <c>monitors.presses</c>.</summary>
    public IEnumerable<string> Items => NamedItems.AllOf(list => Values.GetValueOrDefault(list)?.Node);

    /// <summary>All that cannot be.</summary>
    public IReadOnlyList<ConfigProblem> Problems { get; }

    /// <summary>A sentence for each of them, and for each sensor or monitor that cannot be.</summary>
    public IReadOnlyList<string> Faults => [.. Problems.Select(problem => problem.Message), .. ItemFaults.Of(Settings, Values)];

    /// <summary>The same with a layer above.</summary>
    public AgentConfiguration With(ConfigLayer above) => new([.. _layers, above], Settings.Kinds, _host);

    /// <summary>Why the program that contains the agent does not let others set a key; null where it does.</summary>
    public string? RefusalOfHost(string path) => _host is null ? null : HostTerms.RefusalOf(path);
}
