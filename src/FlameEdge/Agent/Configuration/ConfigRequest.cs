namespace FlameEdge.Agent.Configuration;

/// <summary>The request for the text that an agent uses. It goes to the <c>config</c> topic, so it needs no further access right.</summary>
internal static class ConfigRequest
{
    /// <summary>The name of the event that has the text.</summary>
    public const string Answer = "config";

    // It is not JSON, so it changes nothing on an agent that does not know it.
    private static ReadOnlySpan<byte> Word => "show "u8;

    /// <summary>Each request differs, because an agent skips a message that repeats the one before.</summary>
    public static byte[] Create() => [.. Word, .. System.Text.Encoding.ASCII.GetBytes($"{Guid.NewGuid():N}")];

    public static bool Is(ReadOnlyMemory<byte> message) => message.Span.StartsWith(Word);
}
