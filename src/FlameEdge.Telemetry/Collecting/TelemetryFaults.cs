using FlameEdge.Diagnostics;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Tracks failures to read a dataset's messages or to store its rows. It logs one line for each change.</summary>
/// <remarks>Reading and storing may be reported on different threads.</remarks>
/// <param name="report">Receives the log lines.</param>
internal sealed class TelemetryFaults(string dataset, Action<string> report)
{
    // The text is part of the agent's birth message, whose size is limited.
    private const int LongestText = 200;
    private volatile string? _reading;
    private volatile string? _storing;

    /// <summary>False from a failed subscription until one works.</summary>
    public bool IsReading => _reading is null;

    /// <summary>False from a failed write until the next good one.</summary>
    public bool IsStoring => _storing is null;

    /// <summary>The fault text that is published to the fleet; null for none.</summary>
    public string? Text => _reading ?? _storing;

    /// <summary>The subscription has failed.</summary>
    public void ReadingFailed(Exception error)
    {
        // Only the messages of FlameEdge's own exceptions are suitable for publishing.
        var isOurs = error is FlameEdgeException;
        var text = Short($"not collected: {(isOurs ? error.Message : error.GetType().Name)}");
        if (_reading != text)
        {
            _reading = text;
            report($"telemetry '{dataset}' is not collected: {(isOurs ? error.Message : error)}");
        }
    }

    /// <summary>The subscription works.</summary>
    public void ReadingWorks()
    {
        if (_reading is not null)
        {
            _reading = null;
            report($"telemetry '{dataset}' is collected again");
        }
    }

    /// <summary>A write has failed.</summary>
    public void StoringFailed(StateException error)
    {
        if (_storing is null)
        {
            report($"telemetry '{dataset}' keeps its rows in memory, and tries to store them each minute: {error.Message}");
        }

        _storing = Short($"rows are not stored: {error.Message}");
    }

    /// <summary>A write has succeeded.</summary>
    public void StoringWorks()
    {
        if (_storing is not null)
        {
            _storing = null;
            report($"telemetry '{dataset}' stores its rows again");
        }
    }

    private static string Short(string text) => text.Length <= LongestText ? text : $"{text[..LongestText]}...";
}
