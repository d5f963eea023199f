using System.Collections.Concurrent;
using FlameEdge.Parameters;

namespace FlameEdge.Models;

/// <summary>The buffers that the trainers of one process give back while they wait. Thread-safe.</summary>
/// <remarks>It has as many buffers as have been in use at the same time.</remarks>
internal sealed class SpareValues
{
    private readonly ConcurrentDictionary<int, ConcurrentStack<float[]>> _byLength = new();

    /// <summary>A set whose values are all zero.</summary>
    public ParameterSet Take(ParameterLayout layout)
    {
        if (!_byLength.TryGetValue(layout.Length, out var spare) || !spare.TryPop(out var values))
        {
            return new(layout);
        }

        Array.Clear(values);
        return new(layout, values);
    }

    /// <summary>Takes back a set that nothing reads or writes any more.</summary>
    public void Give(ParameterSet? set)
    {
        if (set is not null)
        {
            _byLength.GetOrAdd(set.Layout.Length, static _ => new()).Push(set.Buffer);
        }
    }
}
