using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Replaying;

/// <summary>Shows the progress of a long replay. Updates one line on a terminal; otherwise writes a line every 10 s.</summary>
/// <param name="error">Receives the progress lines.</param>
/// <param name="time">The real clock.</param>
internal sealed class ReplayProgress(TextWriter error, TimeProvider time) : IDisposable
{
    private const int LineWidth = 30;
    private static readonly TimeSpan s_onTerminal = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_elsewhere = TimeSpan.FromSeconds(10);

    private readonly bool _isTerminal = PlainWriter.Unwrapped(error) == Console.Error && !Console.IsErrorRedirected;
    private long _shownAt = time.GetTimestamp();
    private bool _hasLine;

    /// <summary>Reports the finished share of the work, from 0 to 1. Work that ends quickly shows no progress.</summary>
    public void Report(string work, double share)
    {
        if (time.GetElapsedTime(_shownAt) < (_isTerminal ? s_onTerminal : s_elsewhere))
        {
            return;
        }

        _shownAt = time.GetTimestamp();
        var line = FormattableString.Invariant($"{work}: {Math.Floor(100 * share):0} %");
        if (_isTerminal)
        {
            _hasLine = true;
            Console.Error.Write($"\r{line, -LineWidth}");
        }
        else
        {
            error.WriteLine(line);
        }
    }

    /// <summary>Clears the line on a terminal.</summary>
    public void Dispose()
    {
        if (_hasLine)
        {
            _hasLine = false;
            Console.Error.Write($"\r{string.Empty, -LineWidth}\r");
        }
    }
}
