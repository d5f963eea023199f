using System.Text.Json.Serialization;

namespace FlameEdge.Channels.Presence;

/// <summary>Where an agent accepts connections of other agents.</summary>
/// <param name="Host">Host name or address.</param>
/// <param name="Port">Port.</param>
/// <param name="Fingerprint">SHA-256 of its certificate. Missing if the fleet's own authority issued the certificate.</param>
public sealed record PeerAddress(
    string Host,
    int Port,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Fingerprint = null
)
{
    private const int LongestHost = 255;
    private const int FingerprintDigits = 64;

    /// <summary>True where it can be one; a note comes from outside.</summary>
    [JsonIgnore]
    public bool IsUsable =>
        Host is { Length: > 0 and <= LongestHost }
        && Port is > 0 and <= ushort.MaxValue
        && Fingerprint is null or { Length: FingerprintDigits };
}
