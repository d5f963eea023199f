namespace FlameEdge.Channels;

/// <summary>The result of the transport's check of a notice's signature.</summary>
/// <param name="Signer">
/// The common name of the signer's certificate, issued by this fleet's authority. Null if the signature is invalid.
/// </param>
/// <param name="Number">Increases with every notice of a signer, so that a replayed notice is recognised.</param>
/// <param name="Hash">SHA-256 of the whole message, lower-case hex.</param>
/// <param name="Fault">The reason why the signature is invalid, or null if it is valid.</param>
public sealed record NoticeSignature(string? Signer, long Number, string Hash, string? Fault)
{
    /// <summary>The maximum number of bytes that a signature adds to a notice, with the longest possible name.</summary>
    public const int MostBytes = 850;

    /// <summary>The signer of a configuration whose only fault is that the certificate has expired since; otherwise null.</summary>
    internal string? FormerSigner { get; init; }
}
