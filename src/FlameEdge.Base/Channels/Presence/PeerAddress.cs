using System.Text.Json.Serialization;

namespace FlameEdge.Channels.Presence;

/// <summary>The address at which an agent accepts connections from other agents.</summary>
/// <param name="Host">Host name or address.</param>
/// <param name="Port">Port.</param>
/// <param name="Fingerprint">SHA-256 of its certificate. Missing if the fleet's own authority issued the certificate.</param>
internal sealed record PeerAddress(
    string Host,
    int Port,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Fingerprint = null
)
{
    private const int LongestHost = 255;
    private const int FingerprintDigits = 64;

    /// <summary>
    /// True if host, port and fingerprint are within their limits. The value comes from the network, so it must be checked.
    /// </summary>
    [JsonIgnore]
    public bool IsUsable =>
        Host is { Length: > 0 and <= LongestHost }
        && Port is > 0 and <= ushort.MaxValue
        && Fingerprint is null or { Length: FingerprintDigits };
}
