using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>One attempt at a round's sum: its members, and this member's progress.</summary>
internal sealed class RingAttempt
{
    private readonly Dictionary<int, float[]> _early = [];
    private readonly RingMember _ring;
    private readonly RingSchedule _schedule;
    private readonly int _position;
    private int _step;

    /// <param name="order">The attempt's number. A later attempt replaces an earlier one.</param>
    /// <param name="coordinator">The member that began the attempt.</param>
    /// <param name="weights">The members, each with its weight.</param>
    /// <param name="self">This member, one of them.</param>
    /// <param name="change">This member's change.</param>
    public RingAttempt(
        int order,
        WorkerId coordinator,
        IReadOnlyDictionary<string, long> weights,
        WorkerId self,
        ReadOnlySpan<float> change
    )
    {
        Order = order;
        Coordinator = coordinator;
        Weights = weights;
        Members = [.. weights.Keys.Order(StringComparer.Ordinal).Select(name => new WorkerId(name))];
        Total = weights.Values.Sum();
        _position = Members.IndexOf(self);
        _schedule = new RingSchedule(Members.Count, change.Length);
        _ring = new RingMember(_schedule, _position, change, weights[self.Value], Total);
    }

    public int Order { get; }

    public WorkerId Coordinator { get; }

    public IReadOnlyDictionary<string, long> Weights { get; }

    public List<WorkerId> Members { get; }

    public long Total { get; }

    /// <summary>The members whose sum is complete, as far as the coordinator knows.</summary>
    public HashSet<WorkerId> Done { get; } = [];

    /// <summary>The hash that each member reported for its complete sum.</summary>
    public Dictionary<WorkerId, string> Hashes { get; } = [];

    public bool IsComplete => _ring.IsComplete;

    /// <summary>The weighted mean, once <see cref="IsComplete"/>.</summary>
    public ReadOnlySpan<float> Mean => _ring.Values;

    /// <summary>SHA-256 of the mean. Members with the same hash hold the same bits.</summary>
    public string Hash() => Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(Mean)));

    public WorkerId Left => Members[(_position + Members.Count - 1) % Members.Count];

    public WorkerId Right => Members[(_position + 1) % Members.Count];

    /// <summary>The step to be sent next, and its bytes.</summary>
    public (int Step, ReadOnlySequence<byte> Body) Outgoing() => (_step, new ReadOnlySequence<byte>(BytesOf(_ring.Outgoing)));

    /// <summary>
    /// Keeps a part from the left neighbour; parts may arrive in any order. Returns true if <see cref="Advance"/> can be called.
    /// </summary>
    /// <exception cref="PayloadException">The part does not fit this schedule.</exception>
    public bool Take(int of, ReadOnlySequence<byte> body)
    {
        if (of < _step || _early.ContainsKey(of))
        {
            return IsNext();
        }

        if (of >= _schedule.Steps || body.Length != 4L * _schedule.Chunk(_schedule.ReceivedChunk(_position, of)).Length)
        {
            throw new PayloadException($"step {of} with {body.Length} bytes does not belong to this ring");
        }

        _early[of] = ValuesOf(body);
        return IsNext();
    }

    /// <summary>Applies the next part. Returns true if the part after it has arrived too.</summary>
    /// <exception cref="PayloadException">A value is not finite.</exception>
    public bool Advance()
    {
        _early.Remove(_step, out var values);
        try
        {
            _ring.Receive(values);
        }
        catch (ArgumentException error)
        {
            throw new PayloadException(error.Message, error);
        }

        _step++;
        return IsNext();
    }

    private bool IsNext() => !IsComplete && _early.ContainsKey(_step);

    private static byte[] BytesOf(ReadOnlySpan<float> values)
    {
        if (BitConverter.IsLittleEndian)
        {
            return MemoryMarshal.AsBytes(values).ToArray();
        }

        var bytes = new byte[values.Length * 4];
        for (var i = 0; i < values.Length; i++)
        {
            BinaryPrimitives.WriteSingleLittleEndian(bytes.AsSpan(i * 4), values[i]);
        }

        return bytes;
    }

    private static float[] ValuesOf(ReadOnlySequence<byte> body)
    {
        var values = new float[checked((int)(body.Length / 4))];
        body.CopyTo(MemoryMarshal.AsBytes(values.AsSpan()));
        if (!BitConverter.IsLittleEndian)
        {
            var words = MemoryMarshal.Cast<float, int>(values.AsSpan());
            BinaryPrimitives.ReverseEndianness(words, words);
        }

        return values;
    }
}
