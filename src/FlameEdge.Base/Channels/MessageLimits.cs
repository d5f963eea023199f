namespace FlameEdge.Channels;

/// <summary>Limits that apply to every backend.</summary>
internal static class MessageLimits
{
    /// <summary>The size limit of a head. A receiver reads the whole head before it decides about the body.</summary>
    public const int HeadBytes = 16 * 1024;

    /// <summary>The largest body that a receiver accepts by default. Workers in one process, without a broker, have no limit.</summary>
    public const long BodyBytes = 1L << 30;

    /// <summary>Throws if the message exceeds these limits.</summary>
    /// <exception cref="ArgumentException">The head is too long.</exception>
    public static void Require(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (message.Head.Length > HeadBytes)
        {
            throw new ArgumentException(
                $"a message's head holds at most {HeadBytes} bytes, this one has {message.Head.Length}; move the bulk into the body",
                nameof(message)
            );
        }
    }
}
