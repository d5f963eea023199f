using System.Text;
using FlameEdge.Diagnostics;

namespace FlameEdge.Trainers;

/// <summary>Reads what a child prints. It logs the lines at a bounded rate, and keeps the last ones for an error message.</summary>
/// <param name="log">Writes a line to the local log.</param>
internal sealed class ChildOutput(Action<string> log, TimeProvider time)
{
    /// <summary>The most bytes of a line. The rest of a longer line is left out.</summary>
    public const int LongestLine = 500;

    /// <summary>The lines that are logged at once, such as a traceback or a model's summary.</summary>
    public const int Burst = 200;

    // A script that prints without end must not fill an SD card: this is at most 90 MB a day.
    private const double LinesPerSecond = 2;
    private const int LinesKept = 4;
    private const int BufferBytes = 64 << 10;

    // Output beyond the rate is read with pauses, so that it cannot take a core from the agent.
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(10);

    private readonly Lock _gate = new();
    private readonly Queue<string> _printed = new();
    private readonly Queue<string> _errors = new();
    private double _credit = Burst;
    private long _creditedAt = time.GetTimestamp();
    private long _dropped;

    /// <summary>The last lines of standard error, or else of standard output; null if the child has printed nothing.</summary>
    public string? LastLines
    {
        get
        {
            lock (_gate)
            {
                return (_errors.Count > 0 ? _errors : _printed) is { Count: > 0 } lines ? string.Join(" | ", lines) : null;
            }
        }
    }

    /// <summary>Reads one of the child's streams to its end.</summary>
    public async Task ReadAsync(Stream stream, bool isError, CancellationToken cancellationToken)
    {
        var buffer = new byte[BufferBytes];
        var line = new List<byte>(LongestLine + 1);
        var kept = isError ? _errors : _printed;
        while (await stream.ReadAsync(buffer, cancellationToken) is > 0 and var count)
        {
            if (!Take(buffer.AsSpan(0, count), line, kept))
            {
                await Task.Delay(s_pause, TimeProvider.System, cancellationToken);
            }
        }

        EndLine(line, kept);
        lock (_gate)
        {
            ReportDropped();
        }
    }

    // Returns false if anything was left out, also an empty line. A progress bar ends each of its states with a carriage return.
    private bool Take(ReadOnlySpan<byte> bytes, List<byte> line, Queue<string> kept)
    {
        var isWhole = true;
        while (!bytes.IsEmpty)
        {
            var end = bytes.IndexOfAny((byte)'\n', (byte)'\r');
            var text = end < 0 ? bytes : bytes[..end];
            line.AddRange(text[..Math.Min(text.Length, LongestLine + 1 - line.Count)]);
            isWhole &= line.Count <= LongestLine;
            if (end < 0)
            {
                break;
            }

            isWhole &= EndLine(line, kept);
            bytes = bytes[(end + 1)..];
        }

        return isWhole;
    }

    private bool EndLine(List<byte> line, Queue<string> kept)
    {
        var text = Encoding.UTF8.GetString([.. line.Take(LongestLine)]) + (line.Count > LongestLine ? "…" : "");
        text = Passwords.Hide(PlainText.Of(text, ' ')).TrimEnd();
        line.Clear();
        lock (_gate)
        {
            if (text.Length > 0)
            {
                kept.Enqueue(text.TrimStart());
                _ = kept.Count > LinesKept && kept.TryDequeue(out _);
            }

            return text.Length > 0 && TryLog(text);
        }
    }

    private bool TryLog(string line)
    {
        _credit = Math.Min(Burst, _credit + (time.GetElapsedTime(_creditedAt).TotalSeconds * LinesPerSecond));
        _creditedAt = time.GetTimestamp();

        // The note about left-out lines takes a line's credit too.
        var cost = _dropped > 0 ? 2 : 1;
        if (_credit < cost)
        {
            _dropped++;
            return false;
        }

        _credit -= cost;
        ReportDropped();
        log(line);
        return true;
    }

    private void ReportDropped()
    {
        if (_dropped > 0)
        {
            log($"({_dropped} lines are left out, because the trainer prints more than {LinesPerSecond} a second)");
            _dropped = 0;
        }
    }
}
