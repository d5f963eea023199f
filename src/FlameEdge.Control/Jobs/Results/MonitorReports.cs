using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>What the monitors have last published on their topics <c>model</c>.</summary>
internal sealed class MonitorReports(FleetView fleet)
{
    // The limit is above the monitors that one agent can run.
    private const int MaxOfAgent = 1024;
    private const int MaxVerdicts = 8;
    private readonly Dictionary<string, SortedDictionary<string, ModelNote>> _notes = new(StringComparer.Ordinal);

    /// <summary>Stores a report, or removes it if it is empty or unreadable. Returns true if anything has changed.</summary>
    public bool Take(string agent, string dataset, ReadOnlySpan<byte> json)
    {
        var own = _notes.GetValueOrDefault(agent);
        if (json.Length > BulletinTopic.MaximumRetainedBytes || FleetJson.Read(json, ControllerJson.Default.ModelNote) is not { } note)
        {
            return own?.Remove(dataset) == true && (own.Count > 0 || _notes.Remove(agent));
        }

        var known = own?.GetValueOrDefault(dataset);
        if (known is null && (own?.Count >= MaxOfAgent || (own is null && _notes.Count >= BulletinTopic.MaxAgents)))
        {
            return false;
        }

        note = note with { Verdicts = note.Verdicts?.Take(MaxVerdicts).ToList() };
        (own ?? (_notes[agent] = new(StringComparer.Ordinal)))[dataset] = note;
        return known is null
            || (known with { Verdicts = note.Verdicts }) != note
            || !(known.Verdicts ?? []).SequenceEqual(note.Verdicts ?? []);
    }

    /// <summary>Removes the reports of a retired agent.</summary>
    public void Forget(string agent) => _notes.Remove(agent);

    /// <summary>The reports of an agent by dataset, without those on jobs that it no longer names.</summary>
    public IEnumerable<KeyValuePair<string, ModelNote>> Of(SeenAgent agent) =>
        _notes.GetValueOrDefault(agent.Name)?.Where(report => report.Value.Job() is not { } job || Names(agent, job)) ?? [];

    /// <summary>The reports of an agent's monitors on one job.</summary>
    public List<ModelNote> On(string agent, string job) =>
        [.. _notes.GetValueOrDefault(agent)?.Values.Where(note => note.Job() == job) ?? []];

    /// <summary>The number of connected gateways that use each version, by its name.</summary>
    public Dictionary<string, int> Gateways() =>
        fleet
            .Agents.Where(static agent => agent.IsUp)
            .SelectMany(agent => Of(agent).Select(static report => report.Value.Used()).OfType<string>().Distinct(StringComparer.Ordinal))
            .CountBy(static version => version, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);

    private static bool Names(SeenAgent agent, string job) => agent.Birth?.Uses?.Any(use => LearnedModelName.Read(use)?.Job == job) == true;
}
