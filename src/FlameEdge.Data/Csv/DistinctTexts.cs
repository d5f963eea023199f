using System.Collections;
using System.Text;

namespace FlameEdge.Data.Csv;

/// <summary>A growing list of texts. Many ASCII texts, such as time stamps, can be kept as bytes in a third of the memory.</summary>
internal sealed class DistinctTexts : IReadOnlyList<string>
{
    // Classes and categories are fewer, and are read for each row.
    private const int FewTexts = 1024;

    // A full block stays below the size of large objects, and its places fit two bytes.
    private const int BlockTexts = 512;
    private const int LongestPacked = 64;

    // The texts are those of the blocks, and then the strings.
    private readonly List<(byte[] Letters, ushort[] Ends)> _blocks = [];
    private readonly List<string> _strings = [];
    private long _bytes;

    /// <inheritdoc/>
    public int Count => Packed + _strings.Count;

    /// <summary>Roughly the memory of the texts.</summary>
    public long Bytes => _bytes;

    private int Packed => _blocks.Count * BlockTexts;

    /// <inheritdoc/>
    public string this[int index]
    {
        get
        {
            if (index >= Packed)
            {
                return _strings[index - Packed];
            }

            var (letters, ends) = _blocks[index / BlockTexts];
            var at = index % BlockTexts;
            return Encoding.Latin1.GetString(letters.AsSpan((at == 0 ? 0 : ends[at - 1])..ends[at]));
        }
    }

    /// <summary>Appends a text.</summary>
    public void Add(string text)
    {
        _strings.Add(text);
        _bytes += BytesOf(text);
    }

    /// <summary>The index of a text in a list of ordinal order; -1 if it is not there.</summary>
    public int SearchAscending(string text)
    {
        var low = 0;
        var high = Count;
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            var isBefore = string.CompareOrdinal(this[middle], text) < 0;
            low = isBefore ? middle + 1 : low;
            high = isBefore ? high : middle;
        }

        return low < Count && this[low] == text ? low : -1;
    }

    /// <summary>Turns the texts of a long list into bytes, except the newest ones. All must be ASCII.</summary>
    public void Pack()
    {
        if (_strings.Count != FewTexts || _strings.Exists(static text => text.Length > LongestPacked))
        {
            return;
        }

        var letters = new byte[_strings.Take(BlockTexts).Sum(static text => text.Length)];
        var ends = new ushort[BlockTexts];
        var end = 0;
        for (var at = 0; at < BlockTexts; at++)
        {
            end += Encoding.Latin1.GetBytes(_strings[at], letters.AsSpan(end));
            ends[at] = (ushort)end;
            _bytes += _strings[at].Length + sizeof(ushort) - BytesOf(_strings[at]);
        }

        _blocks.Add((letters, ends));
        _strings.RemoveRange(0, BlockTexts);
    }

    /// <inheritdoc/>
    public IEnumerator<string> GetEnumerator() => Enumerable.Range(0, Count).Select(index => this[index]).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static long BytesOf(string text) => 32 + (2L * text.Length);
}
