namespace FlameEdge.Mqtt.Renewal;

/// <summary>The authority's answer to a request for a certificate.</summary>
/// <param name="Key">SHA-256 of the public key in the request; empty if the request could not be read.</param>
internal sealed record CertificateAnswer(string Key)
{
    /// <summary>The new certificate in PEM form. Missing in a refusal.</summary>
    public string? Certificate { get; init; }

    /// <summary>Why the member gets none.</summary>
    public string? Refusal { get; init; }
}
