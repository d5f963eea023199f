using System.Buffers.Text;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Testing;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Signs notices with a certificate that it trusts itself.</summary>
internal sealed class SignedNotices
{
    private const string Topic = "flameedge/fleet/a/task";

    private readonly TestClock _clock = new();
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly X509Certificate2 _certificate;

    public SignedNotices() =>
        _certificate = new CertificateRequest("CN=boss", _key, HashAlgorithmName.SHA256).CreateSelfSigned(
            _clock.GetUtcNow().AddDays(-1),
            _clock.GetUtcNow().AddDays(1)
        );

    public byte[] Sign(byte[] body)
    {
        var signature = Base64Url.EncodeToString(_key.SignData(SignedText.Input(Topic, 1, body), HashAlgorithmName.SHA256));
        return SignedText.Join(body, new(SignedText.Protected, new(1, [Convert.ToBase64String(_certificate.RawData)]), signature));
    }

    /// <summary>Checks the signature that the input has. An input without one is signed first.</summary>
    public void Check(byte[] input)
    {
        NoticeTime.AddTo(BulletinTopic.OfFleet(new("a"), BulletinKind.Task), input, _clock.GetUtcNow());
        var signed = SignedText.Split(input) ?? (SignedText.Body(input) is { } unsigned ? SignedText.Split(Sign(unsigned)) : null);
        if (signed is ({ } body, { } signature))
        {
            NoticeSigner.Fault(Topic, body, signature, [_certificate], _clock, out _);
        }
    }
}
