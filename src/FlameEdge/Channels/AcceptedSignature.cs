namespace FlameEdge.Channels;

/// <summary>A retained notice whose signature was valid when it arrived. It outlasts the certificate that it was signed with.</summary>
/// <param name="Signer">Who signed it.</param>
/// <param name="Hash">The <see cref="NoticeSignature.Hash"/> of the whole message.</param>
internal sealed record AcceptedSignature(string Signer, string Hash)
{
    /// <summary>The notice with its former signer if it is this very message, else as it is.</summary>
    public Bulletin Recognize(Bulletin notice) =>
        notice.Signature is { } signature && signature.Hash == Hash
            ? notice with
            {
                Signature = signature with { Signer = Signer, Fault = null },
            }
            : notice;
}
