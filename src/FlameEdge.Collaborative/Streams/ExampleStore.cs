using System.IO.Hashing;
using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative;

/// <summary>
/// A reservoir sample of a site's rows, with a fixed capacity for each class. Every row of a class has the same chance to be kept.
/// </summary>
/// <remarks>Not thread-safe. Memory: up to capacity · classes · features floats.</remarks>
/// <seealso href="https://doi.org/10.1145/3147.3165">Vitter 1985, algorithm R</seealso>
internal sealed class ExampleStore : IRemembered
{
    private readonly List<float[]>[] _rows;
    private readonly HashSet<ulong>[]? _known;
    private readonly long[] _seen;
    private readonly int _capacity;
    private readonly PortableRandom _random;

    /// <summary>
    /// Creates a store of <paramref name="capacity"/> rows per class. If <paramref name="distinct"/> is true, it skips rows that it already
    /// has.
    /// </summary>
    public ExampleStore(int classCount, int capacity, PortableRandom random, bool distinct = false)
    {
        _rows = [.. Enumerable.Range(0, classCount).Select(_ => new List<float[]>())];
        _known = distinct ? [.. Enumerable.Range(0, classCount).Select(_ => new HashSet<ulong>())] : null;
        _seen = new long[classCount];
        _capacity = capacity;
        _random = random;
    }

    /// <summary>A class's sample is drawn from about this many of its latest rows. By default it is drawn from all rows.</summary>
    internal int Among { get; init; } = int.MaxValue;

    /// <summary>Decides which classes are <see cref="Lendable"/>.</summary>
    internal RowFloor Floor { get; init; }

    /// <summary>The classes from whose rows a packet may be made, in order.</summary>
    internal IEnumerable<int> Lendable => Classes.Where(label => Floor.Names(_seen[label]));

    /// <summary>Number of classes.</summary>
    public int ClassCount => _rows.Length;

    /// <summary>Classes with at least one row, in order.</summary>
    public IEnumerable<int> Classes => Enumerable.Range(0, ClassCount).Where(label => _rows[label].Count > 0);

    /// <summary>The rows kept of a class.</summary>
    public IReadOnlyList<float[]> Rows(int label) => _rows[label];

    /// <summary>At most so many of the rows of a class, at even steps.</summary>
    internal float[][] Spaced(int label, int count)
    {
        var step = Math.Max(1, _rows[label].Count / count);
        return [.. _rows[label].Where((_, row) => row % step == 0).Take(count)];
    }

    /// <summary>How many rows of a class have been offered.</summary>
    public long Seen(int label) => _seen[label];

    /// <summary>Removes the rows of a class, and their count.</summary>
    internal void Clear(int label)
    {
        _rows[label].Clear();
        _known?[label].Clear();
        _seen[label] = 0;
    }

    /// <summary>Offers a row.</summary>
    public void Add(ReadOnlySpan<float> row, int label)
    {
        var print = XxHash3.HashToUInt64(MemoryMarshal.AsBytes(row));
        if (_known is not null && _known[label].Contains(print))
        {
            return;
        }

        _seen[label]++;
        if (_rows[label].Count < _capacity)
        {
            _rows[label].Add(row.ToArray());
            _known?[label].Add(print);
        }
        else if (_random.Below((int)Math.Min(_seen[label], Among)) is var place && place < _capacity)
        {
            _known?[label].Remove(XxHash3.HashToUInt64(MemoryMarshal.AsBytes(_rows[label][place].AsSpan())));
            _known?[label].Add(print);
            _rows[label][place] = row.ToArray();
        }
    }

    /// <summary>
    /// Draws <paramref name="count"/> rows into <paramref name="rows"/> [count, features]. Each draw picks a stored class uniformly, then
    /// one of its rows.
    /// </summary>
    /// <returns>Rows drawn: 0 from an empty store.</returns>
    public int Draw(int count, PortableRandom random, Span<float> rows, Span<int> labels)
    {
        int[] present = [.. Classes];
        if (present.Length == 0)
        {
            return 0;
        }

        for (var i = 0; i < count; i++)
        {
            labels[i] = present[random.Below(present.Length)];
            var row = _rows[labels[i]][random.Below(_rows[labels[i]].Count)];
            row.CopyTo(rows[(i * row.Length)..]);
        }

        return count;
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Whole(ClassCount);
        for (var label = 0; label < ClassCount; label++)
        {
            writer.Long(_seen[label]);
            writer.Items(_rows[label], row => writer.Floats(row));
        }

        writer.Random(_random);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        SnapshotReader.Require(reader.Whole() == ClassCount, "it has other classes");
        for (var label = 0; label < ClassCount; label++)
        {
            _seen[label] = reader.Long();
            _rows[label].Clear();
            _rows[label].AddRange(reader.Items(reader.Floats));
            _known?[label].Clear();
            _known?[label].UnionWith(_rows[label].Select(row => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(row.AsSpan()))));
        }

        reader.Random(_random);
    }
}
