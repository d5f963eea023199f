using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Writes or reads the binary state of the daily checks. A check lists its fields once, for both directions.</summary>
/// <remarks>Numbers are little-endian. A reader throws <see cref="InvalidDataException"/> before it allocates for a wrong length.</remarks>
/// <param name="state">The bytes to read; null for a writer.</param>
/// <param name="forgotten">Values that count as new, although they are stored.</param>
internal sealed class StateWalk(byte[]? state = null, IReadOnlyCollection<string>? forgotten = null)
{
    private readonly List<byte> _written = [];
    private ReadOnlyMemory<byte> _left = state;

    // For each value its place among the stored ones, or -1.
    private int[] _places = [];
    private int _storedValues;

    /// <summary>True for a reader.</summary>
    public bool IsReading { get; } = state is not null;

    /// <summary>The version of the state.</summary>
    public int Version { get; set; }

    /// <summary>The bytes written so far.</summary>
    public byte[] Written => [.. _written];

    /// <summary>Writes or reads one number.</summary>
    public void Number<T>(ref T number)
        where T : unmanaged => Numbers(new Span<T>(ref number));

    /// <summary>Writes or reads a length of time. A reader limits it, so that a damaged one cannot overflow later.</summary>
    public void Time(ref TimeSpan time)
    {
        Number(ref time);
        time = new(Math.Clamp(time.Ticks, 0, long.MaxValue / 2));
    }

    /// <summary>Writes or reads numbers whose count both the writer and the reader know.</summary>
    public void Numbers<T>(Span<T> numbers)
        where T : unmanaged
    {
        var bytes = MemoryMarshal.AsBytes(numbers);
        if (IsReading)
        {
            Take(bytes.Length).CopyTo(bytes);
        }
        else
        {
            _written.AddRange(bytes);
        }
    }

    /// <summary>Writes or reads the count of the items that follow.</summary>
    public int Count(int count, int most)
    {
        Number(ref count);
        return count >= 0 && count <= most ? count : throw new InvalidDataException("A count is out of range.");
    }

    /// <summary>Writes or reads a list of limited length. A reader replaces the list's items by new ones.</summary>
    public void List<T>(List<T> items, int most, Func<T> create, Action<T> walk)
    {
        var count = Count(items.Count, most);
        if (IsReading)
        {
            items.Clear();
            items.AddRange(Enumerable.Range(0, count).Select(_ => create()));
        }

        items.ForEach(walk);
    }

    /// <summary>Writes or reads a list of numbers. A reader replaces the list's items.</summary>
    public void List<T>(List<T> items)
        where T : unmanaged
    {
        CollectionsMarshal.SetCount(items, Count(items.Count, IsReading ? _left.Length / Unsafe.SizeOf<T>() : int.MaxValue));
        Numbers(CollectionsMarshal.AsSpan(items));
    }

    /// <summary>Writes or reads bytes of any length.</summary>
    public void Bytes(ref byte[] bytes)
    {
        var length = Count(bytes.Length, IsReading ? _left.Length : int.MaxValue);
        bytes = IsReading ? new byte[length] : bytes;
        Numbers<byte>(bytes);
    }

    /// <summary>Names the values for the calls of <see cref="OfValues"/> that follow. True if the stored names are the same.</summary>
    public bool Values(string[] names)
    {
        var text = Encoding.UTF8.GetBytes(string.Concat(names.Select(static name => $"{name}\0")));
        Bytes(ref text);
        if (!IsReading)
        {
            return true;
        }

        var stored = Encoding.UTF8.GetString(text).Split('\0')[..^1];
        var known = stored.Index().DistinctBy(static name => name.Item).ToDictionary(static name => name.Item, static name => name.Index);
        _places = Array.ConvertAll(names, name => forgotten?.Contains(name) == true ? -1 : known.GetValueOrDefault(name, -1));
        _storedValues = stored.Length;
        return stored.SequenceEqual(names) && !_places.Contains(-1);
    }

    /// <summary>
    /// Writes or reads rows with one number for each value. A reader finds the values by name, and leaves new values unchanged.
    /// </summary>
    public void OfValues<T>(Span<T> numbers, int rows = 1)
        where T : unmanaged
    {
        if (!IsReading)
        {
            Numbers(numbers);
            return;
        }

        for (var row = 0; row < rows; row++)
        {
            var stored = MemoryMarshal.Cast<byte, T>(Take((long)_storedValues * Unsafe.SizeOf<T>()).ToArray());
            for (var value = 0; value < _places.Length; value++)
            {
                ref var number = ref numbers[(row * _places.Length) + value];
                number = _places[value] < 0 ? number : stored[_places[value]];
            }
        }
    }

    /// <summary>Skips three numbers for each value, which older versions have stored about its resolution.</summary>
    public void SkipResolutions(int rows) => Take(Version < DailyChecks.WithFields ? 3L * rows * _storedValues * sizeof(double) : 0);

    private ReadOnlySpan<byte> Take(long length)
    {
        var taken = length <= _left.Length ? _left[..(int)length] : throw new InvalidDataException("The state ends too early.");
        _left = _left[taken.Length..];
        return taken.Span;
    }
}
