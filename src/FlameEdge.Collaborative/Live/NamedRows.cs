using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// Keeps a live site's predictions for its last 4096 rows until their labels arrive. Its memory is fixed. Not thread-safe.
/// </summary>
internal sealed class NamedRows
{
    private const int MaxRows = 4096;
    private readonly Dictionary<ulong, Entry> _named = new(MaxRows + 1);
    private readonly Queue<ulong> _order = new(MaxRows + 1);

    /// <summary>Stores the prediction for a row, with the row's number. For equal rows, the first prediction is kept.</summary>
    public void Add(ReadOnlySpan<float> row, Naming naming, long number)
    {
        var key = KeyOf(row);
        if (!_named.TryAdd(key, new(naming, number)))
        {
            return;
        }

        _order.Enqueue(key);
        if (_order.Count > MaxRows)
        {
            _named.Remove(_order.Dequeue());
        }
    }

    /// <summary>Removes and returns the prediction for a row, with the row's number. The number is 0 if the row is unknown.</summary>
    public (Naming Naming, long Row) Take(ReadOnlySpan<float> row) =>
        _named.Remove(KeyOf(row), out var entry) ? (entry.Naming, entry.Row) : default;

    private static ulong KeyOf(ReadOnlySpan<float> row) => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(row));

    // A whole Naming would take three times as much memory.
    private readonly struct Entry(Naming naming, long row)
    {
        private readonly string? _helper = naming.Helper;
        private readonly short _class = (short)naming.Class;
        private readonly short _own = (short)naming.By.Own;
        private readonly short _borrowed = (short)naming.By.Borrowed;
        private readonly short _past = (short)naming.By.Past;
        private readonly short _network = (short)naming.ByNetwork;
        private readonly short _specialists = (short)naming.BySpecialists;
        private readonly short _alone = (short)naming.Alone;

        public long Row { get; } = row;

        public Naming Naming =>
            new(_class, 0, (_own, _borrowed, _past), _helper)
            {
                ByNetwork = _network,
                BySpecialists = _specialists,
                Alone = _alone,
            };
    }
}
