using System.Buffers;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Puts any number of rows into the order of their times, in a temporary file. Rows of one time keep their order.</summary>
internal sealed class SortedRows : IDisposable
{
    // Time, device and label.
    private const int HeadBytes = sizeof(long) + (2 * sizeof(int));

    // The buffers of all runs together, while they are merged.
    private const int MergeBytes = 1 << 20;

    private readonly ScratchFile _file = new(Path.GetTempPath(), Unwritable);
    private readonly int _rowBytes;

    // The index of the first row of each sorted run. A file that is already sorted is one run.
    private readonly List<long> _runs = [];
    private DateTimeOffset _last = DateTimeOffset.MaxValue;
    private long _count;

    /// <param name="fields">Values of a row.</param>
    /// <exception cref="StateException">The temporary folder cannot be written.</exception>
    public SortedRows(int fields) => _rowBytes = HeadBytes + (fields * sizeof(double));

    /// <summary>Adds some rows, in any order.</summary>
    /// <exception cref="StateException">The temporary folder is full.</exception>
    public void Add(IReadOnlyList<RecordedRow> rows)
    {
        var bytes = ArrayPool<byte>.Shared.Rent(rows.Count * _rowBytes);
        var ordered = AreOrdered(rows) ? rows : [.. rows.OrderBy(static row => row.Time)];
        for (var at = 0; at < ordered.Count; at++)
        {
            var row = ordered[at];
            if (row.Time < _last)
            {
                _runs.Add(_count + at);
            }

            _last = row.Time;
            Write(row, bytes.AsSpan(at * _rowBytes, _rowBytes));
        }

        try
        {
            _file.Append(bytes.AsSpan(0, rows.Count * _rowBytes));
            _count += rows.Count;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(bytes);
        }
    }

    /// <summary>All rows in order. They can be read several times.</summary>
    public IEnumerable<RecordedRow> Read()
    {
        var heads = new PriorityQueue<IEnumerator<RecordedRow>, (DateTimeOffset Time, int Run)>();
        foreach (var (run, first) in _runs.Index())
        {
            Advance(RunOf(first, run + 1 < _runs.Count ? _runs[run + 1] : _count).GetEnumerator(), run);
        }

        while (heads.TryDequeue(out var rows, out var head))
        {
            yield return rows.Current;
            Advance(rows, head.Run);
        }

        void Advance(IEnumerator<RecordedRow> rows, int run)
        {
            if (rows.MoveNext())
            {
                heads.Enqueue(rows, (rows.Current.Time, run));
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private static StateException Unwritable(Exception error) =>
        new(
            $"the rows cannot be sorted in {Path.GetTempPath()}: {error.Message.TrimEnd('.')}; name a folder with enough room in TMPDIR",
            error
        );

    private static bool AreOrdered(IReadOnlyList<RecordedRow> rows)
    {
        var at = 1;
        while (at < rows.Count && rows[at - 1].Time <= rows[at].Time)
        {
            at++;
        }

        return at >= rows.Count;
    }

    private static void Write(RecordedRow row, Span<byte> bytes)
    {
        MemoryMarshal.Write(bytes, row.Time.UtcTicks);
        MemoryMarshal.Write(bytes[sizeof(long)..], row.Device);
        MemoryMarshal.Write(bytes[(sizeof(long) + sizeof(int))..], row.Label);
        MemoryMarshal.AsBytes(row.Values.AsSpan()).CopyTo(bytes[HeadBytes..]);
    }

    private static RecordedRow RowOf(ReadOnlySpan<byte> bytes) =>
        new(
            new(MemoryMarshal.Read<long>(bytes), TimeSpan.Zero),
            MemoryMarshal.Read<int>(bytes[sizeof(long)..]),
            MemoryMarshal.Cast<byte, double>(bytes[HeadBytes..]).ToArray(),
            MemoryMarshal.Read<int>(bytes[(sizeof(long) + sizeof(int))..])
        );

    private IEnumerable<RecordedRow> RunOf(long first, long end)
    {
        var held = (int)Math.Clamp(MergeBytes / _runs.Count / _rowBytes, 1, end - first);
        var bytes = new byte[held * _rowBytes];
        using var file = _file.OpenRead(first * _rowBytes);
        for (; first < end; first += held)
        {
            var count = (int)Math.Min(held, end - first);
            file.ReadExactly(bytes, 0, count * _rowBytes);
            for (var at = 0; at < count; at++)
            {
                yield return RowOf(bytes.AsSpan(at * _rowBytes, _rowBytes));
            }
        }
    }
}
