using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Signing;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>Approves or refuses renewal requests. A new certificate has the name, hosts and lifetime of the present one.</summary>
internal sealed class RenewalAuthority
{
    private readonly PrivateAuthority _authority;
    private readonly TimeProvider _time;
    private readonly X509Certificate2Collection _trusted;

    /// <exception cref="StateException">The folder has no authority, or lacks the authority's key.</exception>
    public RenewalAuthority(string folder, TimeProvider time)
    {
        _authority = PrivateAuthority.Open(folder, time);
        _time = time;
        _authority.Folder.ReadAuthority().Dispose();
        _trusted = [IdentityFolder.Load(_authority.Folder.AuthorityCertificate)];
    }

    /// <summary>Answers a member's note.</summary>
    /// <param name="member">The name in the note's topic.</param>
    /// <param name="message">The note as it was received.</param>
    /// <param name="isRetired">True if the fleet's controller knows the member as retired.</param>
    /// <returns>Null if the note asks for nothing.</returns>
    public CertificateAnswer? Answer(string member, ReadOnlySpan<byte> message, bool isRetired)
    {
        if (RenewalJson.Read(message, RenewalJson.Default.CertificateNote)?.Request is not { } text)
        {
            return null;
        }

        if (SigningRequest.Read(text) is not { } request)
        {
            return new(string.Empty) { Refusal = $"the request is not {SigningRequest.Form}" };
        }

        var answer = new CertificateAnswer(SigningRequest.FingerprintOf(request.Key));
        if (SignedText.Split(message) is not (var body, { } signature))
        {
            return answer with { Refusal = "the request is not signed with the present certificate" };
        }

        if (NoticeSigner.Fault(CertificateTopics.PlaceOf(member), body, signature, _trusted, _time, out var signer) is { } fault)
        {
            return answer with { Refusal = RenewalJson.Plain(fault) };
        }

        if (signer != member || !request.IsFor(member))
        {
            return answer with { Refusal = $"'{signer}' asks for a certificate with a different name" };
        }

        try
        {
            using var present = X509CertificateLoader.LoadCertificate(Convert.FromBase64String(signature.Header.X5c[0]));
            return isRetired || _authority.IsRetired(member)
                ? answer with
                {
                    Refusal = $"{member} was retired; 'flame-edge fleet forget {member} --undo' takes it back",
                }
                : Renew(answer, member, present, request.Key);
        }
        catch (Exception exception) when (exception is FlameEdgeException or IOException or UnauthorizedAccessException)
        {
            return answer with { Refusal = $"the authority cannot issue it: {RenewalJson.Plain(exception.Message)}" };
        }
    }

    private CertificateAnswer Renew(CertificateAnswer answer, string member, X509Certificate2 present, PublicKey key)
    {
        var life = CertificateLife.Of(present);
        var newest = _authority.Folder.Find(member);
        var newestKey = newest is null ? null : SigningRequest.FingerprintIn(newest.CertificateFile);

        // A repeated request gets the same certificate as the first one.
        if (newest is not null && newestKey == answer.Key && newest.Expires > life.Until)
        {
            return answer with { Certificate = File.ReadAllText(newest.CertificateFile) };
        }

        // After 'identity rotate', a stolen key must not get a renewal. A certificate that is newer than the stored one comes from another
        // copy of this folder.
        if (newest is not null && newestKey != SigningRequest.FingerprintOf(present.PublicKey) && newest.Issued >= life.From)
        {
            var remedy = $"give it a new one with 'flame-edge identity rotate {member}' or 'identity approve'";
            return answer with { Refusal = $"its certificate was replaced by one with another key; if {member} lacks that one, {remedy}" };
        }

        if (life.IsFresh(_time.GetUtcNow()))
        {
            return answer with { Refusal = "its certificate is in the first quarter of its life; check the clocks" };
        }

        if (life.Until >= CertificateLife.Of(_trusted[0]).Until)
        {
            return answer with { Refusal = "the authority expires together with this certificate; create a new authority" };
        }

        var wanted = new IdentityRequest(member) { Hosts = FleetCertificates.HostsIn(present), Lifetime = life.Length };
        return answer with { Certificate = File.ReadAllText(_authority.Certify(wanted, key).CertificateFile) };
    }
}
