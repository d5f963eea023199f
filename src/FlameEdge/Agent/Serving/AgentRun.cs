namespace FlameEdge.Agent.Serving;

/// <summary>The parts of a running agent. It passes their facts and limits to the fleet's part, once that exists. Thread-safe.</summary>
internal sealed class AgentRun(AgentParts parts, RemoteConfiguration config, AgentDatasets datasets) : IDisposable
{
    private readonly Lock _gate = new();
    private FleetAgent? _agent;
    private AgentGates? _gates;

    public AgentParts Parts => parts;

    public RemoteConfiguration Config => config;

    public AgentDatasets Datasets => datasets;

    /// <summary>Creates the fleet's part with the present facts and limits.</summary>
    public FleetAgent Join(AgentGates gates, Func<AgentFacts, FleetAgentSetup> setup)
    {
        lock (_gate)
        {
            _gates = gates;
            UpdateLimits();
            _agent = new(setup(Facts()));
            return _agent;
        }
    }

    public void UpdateLimits()
    {
        lock (_gate)
        {
            _gates?.Keep(parts.LimitsOf(config.Present.Configuration.Settings));
        }
    }

    public void UpdateFacts()
    {
        lock (_gate)
        {
            _agent?.Change(Facts());
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _agent?.Dispose();

    private AgentFacts Facts()
    {
        var present = config.Present;
        var facts = parts.FactsOf(present.Configuration.Settings, present.Report, datasets.Collected);
        string[] unlabelled =
        [
            .. from source in present.Configuration.Settings.Telemetry.Sources
            where source.Classes.Count > 0 && datasets.Figures.ContainsKey(source.Name) && !facts.Collected.Contains(new(source.Name))
            select source.Name,
        ];
        var birth = facts.Birth with { Telemetry = datasets.Figures, Unlabelled = unlabelled.Length > 0 ? unlabelled : null };
        return facts with { Birth = datasets.Figures.Count == 0 ? facts.Birth : birth, Alert = facts.Alert ?? datasets.Alert };
    }
}
