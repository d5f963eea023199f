using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;

namespace FlameEdge.Models;

/// <summary>Seeds for a worker and a round, so that a repeated round draws the same numbers.</summary>
public static class Seeds
{
    /// <summary>Derives the random seed of <paramref name="worker"/> in <paramref name="round"/> from <paramref name="jobSeed"/>.</summary>
    public static ulong Derive(ulong jobSeed, string worker, int round)
    {
        var hash = new XxHash3((long)jobSeed);
        hash.Append(Encoding.UTF8.GetBytes(worker));
        Span<byte> number = stackalloc byte[4];
        BinaryPrimitives.WriteInt32LittleEndian(number, round);
        hash.Append(number);
        return hash.GetCurrentHashAsUInt64();
    }
}
