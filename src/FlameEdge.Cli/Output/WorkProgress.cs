using System.Text;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using static System.FormattableString;

namespace FlameEdge.Cli.Output;

/// <summary>
/// Shows that a command is at work, until it is disposed. It updates one line on a terminal, and otherwise writes a line after a silence.
/// </summary>
/// <remarks>Thread-safe. It shows the long file that is being read, or else the reported share of the work, or else the time.</remarks>
internal sealed class WorkProgress : IDisposable
{
    // A longer line would wrap, and could not be replaced.
    private const int LineWidth = 60;
    private const int LongestName = 40;
    private static readonly TimeSpan s_tick = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly TextWriter _error;
    private readonly TimeProvider _time;
    private readonly ITimer _timer;
    private readonly bool _isTerminal;
    private readonly long _startedAt;
    private long _shownAt;
    private (string Work, double Share) _reported = (string.Empty, 1);
    private (string Path, double Share) _read = (string.Empty, 1);
    private bool _hasLine;
    private bool _isOver;

    /// <param name="error">Receives the progress lines.</param>
    /// <param name="time">The real clock.</param>
    public WorkProgress(TextWriter error, TimeProvider time)
    {
        _error = error;
        _time = time;
        _isTerminal = PlainWriter.Unwrapped(error) == Console.Error && !Console.IsErrorRedirected;
        _startedAt = time.GetTimestamp();
        _shownAt = _startedAt;
        _timer = time.CreateTimer(_ => Show(), null, s_tick, s_tick);
        ReadingProgress.Listener = ReportFile;
    }

    /// <summary>The silence before a line that stays.</summary>
    public TimeSpan Pause { get; init; } = TimeSpan.FromSeconds(8);

    /// <summary>Reports the finished share of a step, from 0 to 1. Work that ends quickly shows no progress.</summary>
    public void Report(string work, double share)
    {
        lock (_gate)
        {
            _reported = (work, share);
        }
    }

    /// <summary>The writer for the lines that the command writes meanwhile. Each ends a silence.</summary>
    public TextWriter Beside(TextWriter output) => new Lines(output, this);

    /// <inheritdoc/>
    public void Dispose()
    {
        _timer.Dispose();
        Interrupt(() => _isOver = true);
    }

    private void ReportFile(string path, double share)
    {
        lock (_gate)
        {
            _read = (path, share);
        }
    }

    private void Interrupt(Action write)
    {
        lock (_gate)
        {
            if (_hasLine)
            {
                _hasLine = false;
                Console.Error.Write($"\r{string.Empty, -LineWidth}\r");
            }

            _shownAt = _time.GetTimestamp();
            write();
        }
    }

    private void Show()
    {
        lock (_gate)
        {
            if (_isOver || (!(_isTerminal && _hasLine) && _time.GetElapsedTime(_shownAt) < (_isTerminal ? s_tick : Pause)))
            {
                return;
            }

            _shownAt = _time.GetTimestamp();
            try
            {
                Write(Line());
            }
            catch (IOException)
            {
                // An exception on a timer's thread would end the process. The next write of the command reports the fault.
            }
        }
    }

    private string Line()
    {
        var (work, share) =
            _read.Share < 1 ? ($"reading {PlainText.Cut(Path.GetFileName(_read.Path), LongestName)}", _read.Share) : _reported;
        return share < 1
            ? Invariant($"{work}: {Math.Floor(100 * share):0} %")
            : Invariant($"working: {_time.GetElapsedTime(_startedAt).TotalSeconds:0} s");
    }

    private void Write(string line)
    {
        _hasLine = _isTerminal;
        if (_isTerminal)
        {
            Console.Error.Write($"\r{PlainText.Of(line), -LineWidth}");
        }
        else
        {
            _error.WriteLine(line);
        }
    }

    private sealed class Lines(TextWriter output, WorkProgress progress) : TextWriter(output.FormatProvider)
    {
        public override Encoding Encoding => output.Encoding;

        public override void Write(char value) => Write(value.ToString());

        public override void Write(string? value) => progress.Interrupt(() => output.Write(value));

        public override void WriteLine(string? value) => progress.Interrupt(() => output.WriteLine(value));

        public override void Flush() => output.Flush();
    }
}
