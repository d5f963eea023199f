namespace FlameEdge.Mqtt.Renewal;

/// <summary>Reports the validity period of an agent's or a controller's certificate. The message is signed if it holds a request.</summary>
/// <param name="From">Start of the validity period.</param>
/// <param name="Until">End of the validity period.</param>
internal sealed record CertificateNote(DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>A signing request (PKCS #10, PEM) for the next certificate. Missing in the first half of the certificate's life.</summary>
    public string? Request { get; init; }

    /// <summary>Why the member has no new certificate yet, if it knows a reason.</summary>
    public string? Problem { get; init; }
}
