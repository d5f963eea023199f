using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>Logs each warning about a job's data once, however often the agent's workers read them. Thread-safe.</summary>
/// <remarks>Workers know only a warning's shared text, which has no file contents. The local log gets the whole text.</remarks>
/// <param name="logger">The agent's local log.</param>
internal sealed partial class DataWarnings(ILogger logger)
{
    // A growing file gives new texts at each start of a worker. Beyond this number, warnings may repeat.
    private const int MaxRemembered = 4096;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, string[]> _whole = new(StringComparer.Ordinal);
    private readonly HashSet<string> _logged = new(StringComparer.Ordinal);
    private readonly HashSet<string> _published = new(StringComparer.Ordinal);

    /// <summary>Notes the whole text of each shared one. Both lists have the same order.</summary>
    public void Note(IEnumerable<string> shared, IEnumerable<string> whole)
    {
        lock (_gate)
        {
            if (Math.Max(_whole.Count, _logged.Count) > MaxRemembered)
            {
                _whole.Clear();
                _logged.Clear();
                _published.Clear();
            }

            foreach (var texts in shared.Zip(whole).GroupBy(static pair => pair.First, static pair => pair.Second, StringComparer.Ordinal))
            {
                _whole[texts.Key] = [.. texts];
            }
        }
    }

    /// <summary>Writes a warning to the local log, unless it is there already.</summary>
    public void Log(string shared)
    {
        List<string> unlogged;
        lock (_gate)
        {
            unlogged = [.. (_whole.GetValueOrDefault(shared) ?? [shared]).Where(_logged.Add)];
        }

        unlogged.ForEach(LogWhole);
    }

    /// <summary>True for the first caller with this warning, which must then publish it.</summary>
    public bool TryClaim(string shared)
    {
        lock (_gate)
        {
            return _published.Add(shared);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private partial void LogWhole(string warning);
}
