using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace FlameEdge.Collaborative.Live;

/// <summary>What a live site made of its latest rows, until their labels come: 4096 of them, in memory that does not grow. Not thread-safe.</summary>
internal sealed class NamedRows
{
    private const int Most = 4096;
    private readonly Dictionary<ulong, Entry> _named = new(Most + 1);
    private readonly Queue<ulong> _order = new(Most + 1);

    /// <summary>Remembers what was made of a row; of equal rows the first counts.</summary>
    /// <param name="row">The row.</param>
    /// <param name="naming">What was made of it.</param>
    /// <param name="number">The row's number.</param>
    public void Add(ReadOnlySpan<float> row, Naming naming, long number)
    {
        var key = KeyOf(row);
        if (!_named.TryAdd(key, new(naming, number)))
        {
            return;
        }

        _order.Enqueue(key);
        if (_order.Count > Most)
        {
            _named.Remove(_order.Dequeue());
        }
    }

    /// <summary>Takes out what was made of a row: the classes and the helper; number 0 where the row is not known.</summary>
    public (Naming Naming, long Row) Take(ReadOnlySpan<float> row) =>
        _named.Remove(KeyOf(row), out var entry) ? (entry.Naming, entry.Row) : default;

    private static ulong KeyOf(ReadOnlySpan<float> row) => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(row));

    // A naming as a whole would take three times as much.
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
