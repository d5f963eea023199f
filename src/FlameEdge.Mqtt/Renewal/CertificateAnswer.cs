namespace FlameEdge.Mqtt.Renewal;

/// <summary>The authority's answer to a request for a certificate.</summary>
/// <param name="Key">SHA-256 of the public key in the request; empty if the request could not be read.</param>
internal sealed record CertificateAnswer(string Key)
{
    /// <summary>The new certificate in PEM form. Missing in a refusal.</summary>
    public string? Certificate { get; init; }

    /// <summary>The reason why the member gets no certificate.</summary>
    public string? Refusal { get; init; }
}
