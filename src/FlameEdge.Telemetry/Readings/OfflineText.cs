using System.Text;
using System.Text.Json;

namespace FlameEdge.Telemetry.Readings;

/// <summary>Reads messages that report whether a device is connected. The device or the broker sends them.</summary>
internal static class OfflineText
{
    /// <summary>Larger messages are not read.</summary>
    public const int LargestBytes = 4096;

    private static readonly string[] s_keys = ["online", "connected", "state", "status", "availability", "value"];

    /// <summary>True for offline, false for online, null for a message that means neither.</summary>
    public static bool? IsOffline(ReadOnlySpan<byte> payload)
    {
        payload = payload.Trim(" \t\r\n\0"u8);
        if (payload.Length is 0 or > LargestBytes)
        {
            return null;
        }

        return payload[0] == (byte)'{' ? InObject(payload) : OfWord(Encoding.UTF8.GetString(payload).Trim('"'));
    }

    private static bool? InObject(ReadOnlySpan<byte> payload)
    {
        try
        {
            var reader = new Utf8JsonReader(payload);
            using var document = JsonDocument.ParseValue(ref reader);
            var root = document.RootElement;
            return s_keys
                .SelectMany(key => root.EnumerateObject().Where(item => item.Name.Equals(key, StringComparison.OrdinalIgnoreCase)))
                .Select(static item => OfWord(item.Value.ToString()))
                .FirstOrDefault(static found => found is not null);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            // Invalid UTF-8 in a name throws InvalidOperationException or DecoderFallbackException.
            return null;
        }
    }

    // "lost", "ready", "init" and "sleeping" are states of the Homie convention.
    private static bool? OfWord(string word) =>
        word.Trim().ToLowerInvariant() switch
        {
            "offline"
            or "false"
            or "0"
            or "off"
            or "disconnected"
            or "disconnect"
            or "lost"
            or "connection lost"
            or "down"
            or "dead"
            or "unavailable" => true,
            "online"
            or "true"
            or "1"
            or "on"
            or "connected"
            or "connect"
            or "ready"
            or "init"
            or "sleeping"
            or "up"
            or "alive"
            or "available" => false,
            _ => null,
        };
}
