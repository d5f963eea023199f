namespace FlameEdge.Mqtt.Renewal;

/// <summary>When the certificate of an agent or a controller ends. With a request, the message is signed.</summary>
/// <param name="From">Beginning of the certificate.</param>
/// <param name="Until">End of the certificate.</param>
internal sealed record CertificateNote(DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>A signing request (PKCS #10, PEM) for the next certificate. Missing in the first half of the certificate's life.</summary>
    public string? Request { get; init; }

    /// <summary>Why the member has no new certificate yet, if it knows a reason.</summary>
    public string? Problem { get; init; }
}
