using System.Collections.Concurrent;

namespace FlameEdge.Agent.Output;

/// <summary>Reports each distinct line once, so that a recurring error does not flood the log. Thread-safe.</summary>
internal sealed class OnceEach(Action<string> log)
{
    private const int MaxRemembered = 1000;
    private readonly ConcurrentDictionary<string, bool> _reported = new(StringComparer.Ordinal);

    /// <summary>Reports a line, unless it was reported before.</summary>
    public void Report(string line)
    {
        if (_reported.Count >= MaxRemembered)
        {
            _reported.Clear();
        }

        if (_reported.TryAdd(line, true))
        {
            log(line);
        }
    }
}
