using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Packets;

/// <summary>
/// Tracks a specialist that was sent to a target, so that a refresh needs only the largest changes. Omitted changes remain in the next
/// difference (error feedback).
/// </summary>
/// <seealso href="https://arxiv.org/abs/1712.01887">Lin et al. 2018, for error feedback with sparse gradients</seealso>
internal sealed class SentKnowledge
{
    private readonly float[] _held;

    /// <summary>Starts tracking after <paramref name="knowledge"/> was sent whole.</summary>
    public SentKnowledge(ClassKnowledge knowledge)
    {
        Whole = knowledge;
        _held = knowledge.Restore().Parameters.ToArray();
    }

    /// <summary>The knowledge that was sent whole. All refreshes keep its units and channels.</summary>
    public ClassKnowledge Whole { get; }

    /// <summary>The specialist's parameters as the target has them.</summary>
    public ReadOnlySpan<float> Held => _held;

    /// <summary>The hash of <see cref="Held"/>. The target sends it in a request to identify its specialist.</summary>
    public ulong Hash => HashOf(_held);

    /// <summary>Returns the hash by which a target identifies the parameters that it has.</summary>
    public static ulong HashOf(ReadOnlySpan<float> parameters) => PacketWriter.ContentHash(MemoryMarshal.AsBytes(parameters));

    /// <summary>The specialist as the target has it.</summary>
    public DenseNetwork Restore()
    {
        var network = Whole.Restore();
        network.Load(_held);
        return network;
    }

    /// <summary>
    /// Returns the <paramref name="count"/> largest differences between the target's parameters and <paramref name="now"/>, and records
    /// them as sent.
    /// </summary>
    /// <exception cref="ArgumentException"><paramref name="now"/> has another number of parameters.</exception>
    public ClassRefresh Next(ReadOnlySpan<float> now, KnowledgeClaims claims, int count)
    {
        var change = new float[_held.Length];
        TensorPrimitives.Subtract(now, _held, change);
        var refresh = new ClassRefresh(Whole.LabelId, Hash, claims, SparseValues.Largest(change, count));
        refresh.Change.AddTo(_held);
        return refresh;
    }
}
