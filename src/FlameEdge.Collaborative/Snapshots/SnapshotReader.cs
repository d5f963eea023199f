using System.Runtime.InteropServices;
using System.Text;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Snapshots;

/// <summary>Reads what <see cref="SnapshotWriter"/> wrote; lengths are checked before anything is allocated.</summary>
internal sealed class SnapshotReader(ReadOnlyMemory<byte> bytes)
{
    private readonly WireReader _wire = new(bytes, Misfit);

    public bool IsAtEnd => _wire.Left == 0;

    public int Whole() => (int)_wire.Int();

    public long Long() => (long)_wire.Long();

    public ulong Hash() => _wire.Long();

    public double Number() => BitConverter.Int64BitsToDouble(Long());

    public float[] Floats() => MemoryMarshal.Cast<byte, float>(_wire.Take(4L * Count())).ToArray();

    public int[] Wholes() => MemoryMarshal.Cast<byte, int>(_wire.Take(4L * Count())).ToArray();

    public byte[] Blob() => _wire.Take(Count()).ToArray();

    public void Random(PortableRandom random) => random.State = (Hash(), Hash(), Hash(), Hash());

    public string Text() => Encoding.UTF8.GetString(_wire.Take(Count()));

    /// <summary>Reads a count, and then that many items.</summary>
    public IEnumerable<T> Items<T>(Func<T> read)
    {
        for (var left = Count(); left > 0; left--)
        {
            yield return read();
        }
    }

    /// <summary>Reads items with the times at which they expire. The time is null in the state of a release.</summary>
    public IEnumerable<T> Expiring<T>(Func<DateTimeOffset?, T> read)
    {
        long count = Whole();
        for (var left = Math.Abs(count); left > 0; left--)
        {
            yield return read(count < 0 ? new(Math.Clamp(Long(), 0, DateTimeOffset.MaxValue.UtcTicks), TimeSpan.Zero) : null);
        }
    }

    /// <summary>Reads floats into <paramref name="into"/>. Throws if their number differs from its length.</summary>
    public void Floats(Span<float> into)
    {
        var values = Floats();
        Require(values.Length == into.Length, "an array has another length");
        values.CopyTo(into);
    }

    /// <summary>Reads doubles into <paramref name="into"/>. Throws if their number differs from its length.</summary>
    public void Numbers(Span<double> into)
    {
        Require(Count() == into.Length, "an array has another length");
        _wire.Take(8L * into.Length).CopyTo(MemoryMarshal.AsBytes(into));
    }

    /// <summary>Reads doubles into the start of <paramref name="into"/>.</summary>
    /// <param name="misfit">The cause to report if there are too many.</param>
    public void NumbersUpTo(double[] into, string misfit)
    {
        foreach (var (index, value) in Items(Number).Index())
        {
            Require(index < into.Length, misfit);
            into[index] = value;
        }
    }

    /// <exception cref="StateException">The condition is false.</exception>
    public static void Require(bool holds, string what)
    {
        if (!holds)
        {
            throw Misfit(what);
        }
    }

    private static StateException Misfit(string what) =>
        new($"the stored state of a site does not fit this job: {what}. Start it in another folder, or with the job that stored it");

    private int Count() => Whole() is >= 0 and var count && count <= _wire.Left ? count : throw Misfit("a count exceeds the stored bytes");
}
