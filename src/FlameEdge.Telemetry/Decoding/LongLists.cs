using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace FlameEdge.Telemetry.Decoding;

/// <summary>A JSON message whose long lists of numbers are read already. The JSON parser would take four times as long for them.</summary>
internal sealed class LongLists : IDisposable
{
    // A list keeps its start, which error messages quote.
    private const int KeptBytes = 256;
    private const int LeastBytes = 4 * KeptBytes;

    private readonly byte[] _text;
    private readonly Dictionary<int, double[]> _lists = [];
    private readonly HashSet<int> _taken = [];
    private int _length;

    /// <param name="message">Any bytes. They are valid JSON exactly if <see cref="Text"/> is.</param>
    /// <param name="mayCut">False leaves all lists in the text, for paths that name an item.</param>
    public LongLists(ReadOnlySpan<byte> message, bool mayCut)
    {
        _text = ArrayPool<byte>.Shared.Rent(message.Length);
        var copied = 0;
        for (var at = 0; mayCut && NextList(message, at) is >= 0 and var start; )
        {
            var list = message.Slice(start, message[start..].IndexOf((byte)']') + 1);
            at = start + 1;
            if (list.Length is > 0 and < LeastBytes)
            {
                continue;
            }

            // To go on after another long list would search the same text again and again.
            if (NumbersIn(list) is not { } numbers)
            {
                break;
            }

            _lists[_length + start - copied] = numbers;
            Append(message[copied..(start + KeptBytes + list[KeptBytes..].IndexOfAny((byte)',', (byte)']'))]);
            at = copied = start + list.Length - 1;
        }

        Append(message[copied..]);
    }

    /// <summary>The message with only the first items of those lists.</summary>
    public ReadOnlyMemory<byte> Text => _text.AsMemory(0, _length);

    /// <summary>All numbers of a list in the document of <see cref="Text"/>, in an array of their own; null if it is not cut.</summary>
    public double[]? Take(JsonElement list)
    {
        if (!Text.Span.Overlaps(JsonMarshal.GetRawUtf8Value(list), out var start) || !_lists.TryGetValue(start, out var numbers))
        {
            return null;
        }

        return _taken.Add(start) ? numbers : [.. numbers];
    }

    /// <inheritdoc/>
    public void Dispose() => ArrayPool<byte>.Shared.Return(_text);

    private static double[]? NumbersIn(ReadOnlySpan<byte> list)
    {
        var count = list.Count((byte)',') + 1;

        // What is kept must have two items, because a list of one value counts as that value.
        if (list.IsEmpty || count > WindowChecks.MaximumSamples || !list[..KeptBytes].Contains((byte)','))
        {
            return null;
        }

        var numbers = GC.AllocateUninitializedArray<double>(count);
        return NumberList.TryRead(list, numbers) ? numbers : null;
    }

    // The place of the next opening bracket that is not in a text; -1 for none.
    private static int NextList(ReadOnlySpan<byte> message, int at)
    {
        var isText = false;
        while (at < message.Length && message[at..].IndexOfAny((byte)'"', isText ? (byte)'\\' : (byte)'[') is >= 0 and var next)
        {
            at += next;
            if (message[at] == (byte)'[')
            {
                return at;
            }

            isText ^= message[at] == (byte)'"';
            at += message[at] == (byte)'\\' ? 2 : 1;
        }

        return -1;
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_text.AsSpan(_length));
        _length += bytes.Length;
    }
}
