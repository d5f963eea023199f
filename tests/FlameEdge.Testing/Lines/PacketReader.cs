namespace FlameEdge.Testing.Lines;

/// <summary>Cuts a connection's bytes into MQTT packets.</summary>
public static class PacketReader
{
    // What a client accepts at most, and a little.
    private const int LongestBytes = 32 * 1024 * 1024;

    /// <summary>The next packet with its header; null at the end of the stream.</summary>
    public static async Task<byte[]?> ReadAsync(Stream stream, CancellationToken cancellationToken)
    {
        var header = new List<byte>(5);
        var one = new byte[1];
        var length = 0;
        var shift = 0;
        do
        {
            if (await stream.ReadAsync(one, cancellationToken) == 0)
            {
                return null;
            }

            header.Add(one[0]);
            if (header.Count > 1)
            {
                length |= (one[0] & 0x7F) << shift;
                shift += 7;
            }
        } while (header.Count < 2 || (one[0] >= 0x80 && header.Count < 5));

        if (length > LongestBytes)
        {
            throw new IOException($"a packet of {length} bytes is no packet of a test");
        }

        var packet = new byte[header.Count + length];
        header.CopyTo(packet);
        await stream.ReadExactlyAsync(packet.AsMemory(header.Count), cancellationToken);
        return packet;
    }
}
