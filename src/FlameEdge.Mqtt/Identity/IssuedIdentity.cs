namespace FlameEdge.Mqtt.Identity;

/// <summary>A certificate that an authority has issued.</summary>
/// <param name="Name">The owner's name.</param>
/// <param name="Serial">Its serial number, hexadecimal.</param>
/// <param name="Issued">The start of its validity.</param>
/// <param name="Expires">The end of its validity.</param>
/// <param name="IsServer">True for a broker's certificate.</param>
/// <param name="Hosts">The host names and addresses in the certificate.</param>
/// <param name="CertificateFile">The path of the certificate.</param>
/// <param name="KeyFile">The path of the key; null for a former certificate, whose key is gone.</param>
internal sealed record IssuedIdentity(
    string Name,
    string Serial,
    DateTimeOffset Issued,
    DateTimeOffset Expires,
    bool IsServer,
    IReadOnlyList<string> Hosts,
    string CertificateFile,
    string? KeyFile
);
