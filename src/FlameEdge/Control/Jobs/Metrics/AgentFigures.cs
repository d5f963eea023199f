using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Metrics;

/// <summary>The newest figures of an agent, as it has posted them.</summary>
internal sealed class AgentFigures
{
    // An agent has a few datasets. What it posts must not make series without end.
    private const int MostDatasets = 20;
    private long _bytesToday;
    private long _incarnation;
    private IReadOnlyDictionary<string, long> _windows = new Dictionary<string, long>();

    /// <summary>What it last posted.</summary>
    public AgentMetrics Last { get; private set; }

    /// <summary>Bytes that it has sent and received since the controller heard its first figures.</summary>
    public long Bytes { get; private set; }

    /// <param name="first">Its first figures.</param>
    public AgentFigures(AgentMetrics first)
    {
        Last = first;
        _bytesToday = first.BytesToday;
        _incarnation = first.Incarnation;
        _windows = first.Windows ?? _windows;
    }

    /// <summary>Takes newer figures.</summary>
    public void Take(AgentMetrics metrics)
    {
        // The agent counts from midnight, and its windows from its start.
        Bytes += metrics.BytesToday - (metrics.BytesToday >= _bytesToday ? _bytesToday : 0);
        if (!LiveMetrics.IsHere(metrics.Agent))
        {
            foreach (var (dataset, count) in (metrics.Windows ?? new Dictionary<string, long>()).Take(MostDatasets))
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
