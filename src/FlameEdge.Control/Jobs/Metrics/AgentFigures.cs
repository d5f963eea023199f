using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Metrics;

/// <summary>The newest figures of an agent, as it has published them.</summary>
internal sealed class AgentFigures
{
    // An agent has only a few datasets. The limit stops its messages from creating unlimited metric series.
    private const int MaxDatasets = 20;
    private long _bytesToday;
    private long _incarnation;
    private IReadOnlyDictionary<string, long> _windows = new Dictionary<string, long>();

    /// <summary>The agent's latest metrics.</summary>
    public AgentMetrics Last { get; private set; }

    /// <summary>Bytes that the agent has sent and received since the controller got its first metrics.</summary>
    public long Bytes { get; private set; }

    /// <param name="first">The first metrics received from the agent.</param>
    public AgentFigures(AgentMetrics first)
    {
        Last = first;
        _bytesToday = first.BytesToday;
        _incarnation = first.Incarnation;
        _windows = first.Windows ?? _windows;
    }

    /// <summary>Updates the figures from newer metrics.</summary>
    public void Take(AgentMetrics metrics)
    {
        // The agent counts bytes from midnight, and windows from its start.
        Bytes += metrics.BytesToday - (metrics.BytesToday >= _bytesToday ? _bytesToday : 0);
        if (!LiveMetrics.IsHere(metrics.Agent))
        {
            foreach (var (dataset, count) in (metrics.Windows ?? new Dictionary<string, long>()).Take(MaxDatasets))
            {
                var known = metrics.Incarnation == _incarnation ? _windows.GetValueOrDefault(dataset) : 0;
                LiveMetrics.AddWindows(dataset, Math.Max(0, count - known));
            }
        }

        Last = metrics;
        _bytesToday = metrics.BytesToday;
        _incarnation = metrics.Incarnation;
        _windows = metrics.Windows ?? _windows;
    }
}
