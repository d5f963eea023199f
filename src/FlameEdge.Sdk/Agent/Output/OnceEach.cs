using System.Collections.Concurrent;

namespace FlameEdge.Agent.Output;

/// <summary>Reports each distinct line once, so that a recurring error does not flood the log. Thread-safe.</summary>
internal sealed class OnceEach(Action<string> tell)
{
    private const int MostRemembered = 1000;
    private readonly ConcurrentDictionary<string, bool> _told = new(StringComparer.Ordinal);

    /// <summary>Reports a line, unless it was reported before.</summary>
    public void Say(string line)
    {
        if (_told.Count >= MostRemembered)
        {
            _told.Clear();
        }

        if (_told.TryAdd(line, true))
        {
            tell(line);
        }
    }
}
