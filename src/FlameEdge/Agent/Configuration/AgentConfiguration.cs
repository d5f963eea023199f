using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>An agent's configuration layers and the resulting settings. A later layer overrides an earlier one.</summary>
internal sealed class AgentConfiguration
{
    private readonly IReadOnlyList<ConfigLayer> _layers;
    private readonly HostOverrides? _host;

    /// <param name="layers">The layers, the lowest first.</param>
    /// <param name="kinds">The kinds that the program adds, for its datasets.</param>
    /// <param name="host">The settings that the hosting program controls; null if the agent runs as its own program.</param>
    public AgentConfiguration(IReadOnlyList<ConfigLayer> layers, KindCatalog kinds, HostOverrides? host = null)
    {
        _layers = layers;
        _host = host;
        Settings = new()
        {
            Kinds = kinds,
            HostMqtt = host?.Mqtt,
            Peer = host?.Mqtt.Direct.Copy() ?? new(),
        };
        var problems = layers.SelectMany(layer => layer.Problems).ToList();
        Values = LayeredValues.Of(layers, kinds, problems);

        // Datasets' relative paths start from the data folder, so they come last.
        foreach (var (path, value) in Values.OrderBy(value => value.Key == "datasets"))
        {
            // Layers hold only known keys, so Find does not return null.
            problems.AddRange(
                ConfigKeys.Find(path)!.Apply(path, value.Node, Settings).Select(fault => new ConfigProblem(path, $"{fault}"))
            );
        }

        if (host is not null)
        {
            problems.AddRange(
                Values
                    .Keys.Where(path => HostOverrides.RefusalOf(path) is not null)
                    .Select(path => new ConfigProblem(path, $"{Values[path].Place}: {HostOverrides.RefusalOf(path)}"))
            );
            problems.AddRange(host.Secrets.Apply(Settings, host.Mqtt.Password, Values));
            Settings.Datasets = Settings.Datasets.Concat(host.Datasets).DistinctBy(dataset => dataset.Key).ToDictionary();
        }

        if (SensorBrokerKeys.ProblemOf(Settings, Values) is { } unfit && !problems.Exists(known => known.Key == unfit.Key))
        {
            problems.Add(unfit);
        }

        if (Settings.Name.Length == 0)
        {
            problems.Add(new("name", "the machine's name is not valid as an agent's name; give one with --name"));
        }

        Problems = problems;
    }

    /// <summary>The settings that result from all layers.</summary>
    public AgentSettings Settings { get; }

    /// <summary>Every key that is set, with its effective value.</summary>
    public IReadOnlyDictionary<string, ConfigValue> Values { get; }

    /// <summary>The paths of all datasets, sensors and monitors, such as <c>monitors.presses</c>.</summary>
    public IEnumerable<string> Items => NamedItems.AllOf(list => Values.GetValueOrDefault(list)?.Node);

    /// <summary>The invalid keys and values.</summary>
    public IReadOnlyList<ConfigProblem> Problems { get; }

    /// <summary>A message for each problem, and for each invalid sensor or monitor.</summary>
    public IReadOnlyList<string> Faults =>
        [
            .. Problems.Select(static problem => problem.Message),
            .. Settings.Telemetry.Refused.Select(static item => item.Text),
            // A mistake in a dataset is not reported again for its monitor.
            .. Settings
                .Monitors.Fitting(Settings.Telemetry.Sources)
                .For([.. new NamedItems("telemetry", Values.GetValueOrDefault("telemetry")?.Node).Names])
                .Refused.Select(static item => item.Text),
        ];

    /// <summary>Returns this configuration with another layer on top.</summary>
    public AgentConfiguration With(ConfigLayer above) => new([.. _layers, above], Settings.Kinds, _host);

    /// <summary>The reason why the hosting program does not let others set a key; null if it does.</summary>
    public string? RefusalOfHost(string path) => _host is null ? null : HostOverrides.RefusalOf(path);
}
