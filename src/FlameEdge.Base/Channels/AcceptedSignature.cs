namespace FlameEdge.Channels;

/// <summary>A retained notice whose signature was valid on arrival. It stays accepted after its certificate expires.</summary>
/// <param name="Signer">The name of the signer.</param>
/// <param name="Hash">The <see cref="NoticeSignature.Hash"/> of the whole message.</param>
internal sealed record AcceptedSignature(string Signer, string Hash)
{
    /// <summary>Returns the notice with the accepted signer if its hash matches. Returns any other notice unchanged.</summary>
    public Bulletin Recognize(Bulletin notice) =>
        notice.Signature is { } signature && signature.Hash == Hash
            ? notice with
            {
                Signature = signature with { Signer = Signer, Fault = null },
            }
            : notice;
}
