using System.Buffers;
using System.Text;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Snapshots;

/// <summary>Writes a site's whole memory, little-endian; <see cref="SnapshotReader"/> reads it back in the same order.</summary>
internal sealed class SnapshotWriter
{
    private readonly WireWriter _wire = new(1 << 16);

    public ReadOnlySequence<byte> Bytes => new(_wire.Written);

    public void Whole(int value) => _wire.Int((uint)value);

    public void Long(long value) => _wire.Long((ulong)value);

    public void Hash(ulong value) => _wire.Long(value);

    public void Number(double value) => Long(BitConverter.DoubleToInt64Bits(value));

    public void Floats(ReadOnlySpan<float> values) => _wire.Int((uint)values.Length).Values(values);

    public void Numbers(ReadOnlySpan<double> values) => _wire.Int((uint)values.Length).Values(values);

    public void Wholes(ReadOnlySpan<int> values) => _wire.Int((uint)values.Length).Values(values);

    public void Blob(ReadOnlySpan<byte> bytes) => _wire.Int((uint)bytes.Length).Values(bytes);

    /// <summary>Writes items with the times at which they expire. The count is negative, because releases wrote no times.</summary>
    public void Expiring<T>(IReadOnlyCollection<T> items, Func<T, DateTimeOffset> expiryOf, Action<T> write)
    {
        Whole(-items.Count);
        foreach (var item in items)
        {
            Long(expiryOf(item).UtcTicks);
            write(item);
        }
    }

    public void Random(PortableRandom random)
    {
        var (first, second, third, fourth) = random.State;
        Hash(first);
        Hash(second);
        Hash(third);
        Hash(fourth);
    }

    public void Text(string text) => Blob(Encoding.UTF8.GetBytes(text));

    /// <summary>A count, then each item.</summary>
    public void Items<T>(IReadOnlyCollection<T> items, Action<T> write)
    {
        Whole(items.Count);
        foreach (var item in items)
        {
            write(item);
        }
    }
}
