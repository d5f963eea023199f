using System.Numerics;

namespace FlameEdge.Channels.Transfer;

/// <summary>A set of chunk indices out of a fixed number.</summary>
internal sealed class ChunkMap(int size)
{
    private readonly ulong[] _words = new ulong[(size + 63) / 64];

    /// <summary>How many chunks there are.</summary>
    public int Size { get; } = size;

    /// <summary>How many of them are in the set.</summary>
    public int Count { get; private set; }

    /// <summary>Whether <paramref name="index"/> is in the set.</summary>
    public bool Has(int index) => (_words[index >> 6] & (1UL << index)) != 0;

    /// <summary>Adds <paramref name="index"/>. Returns false if it was already in the set.</summary>
    public bool Add(int index)
    {
        if (Has(index))
        {
            return false;
        }

        _words[index >> 6] |= 1UL << index;
        Count++;
        return true;
    }

    /// <summary>Removes <paramref name="index"/>. Returns false if it was not in the set.</summary>
    public bool Remove(int index)
    {
        if (!Has(index))
        {
            return false;
        }

        _words[index >> 6] &= ~(1UL << index);
        Count--;
        return true;
    }

    public void Clear()
    {
        Array.Clear(_words);
        Count = 0;
    }

    /// <summary>Returns the lowest index in the set from <paramref name="start"/> on, or -1 if there is none.</summary>
    public int NextFrom(int start)
    {
        for (var word = start >> 6; word < _words.Length; word++)
        {
            var bits = word == start >> 6 ? _words[word] & (ulong.MaxValue << start) : _words[word];
            if (bits != 0)
            {
                return (word << 6) + BitOperations.TrailingZeroCount(bits);
            }
        }

        return -1;
    }
}
