namespace FlameEdge.Testing.Lines;

/// <summary>What a line does to some of the broker's packets.</summary>
/// <param name="Type">Packets of this type.</param>
/// <param name="Skip">So many of them pass first.</param>
/// <param name="Times">So many are changed.</param>
/// <param name="Change">Makes another packet of one; null drops it.</param>
internal sealed record PacketRule(PacketType Type, int Skip, int Times, Func<byte[], byte[]?> Change)
{
    private int _seen;

    /// <summary>The packet as it goes on; null where it is dropped.</summary>
    public byte[]? Apply(byte[] packet)
    {
        if (packet[0] >> 4 != (int)Type)
        {
            return packet;
        }

        var number = Interlocked.Increment(ref _seen);
        return number > Skip && number <= Skip + Times ? Change(packet) : packet;
    }
}
