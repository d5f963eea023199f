using System.Collections.Concurrent;

namespace FlameEdge.Agent.Output;

/// <summary>Says each line once: what goes wrong every second need not be read every second. Thread-safe.</summary>
/// <param name="tell">Takes the lines.</param>
internal sealed class OnceEach(Action<string> tell)
{
    private const int MostRemembered = 1000;
    private readonly ConcurrentDictionary<string, bool> _told = new(StringComparer.Ordinal);

    /// <summary>Says a line, unless it was said before.</summary>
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
