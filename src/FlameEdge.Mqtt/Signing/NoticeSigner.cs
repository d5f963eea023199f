using System.Buffers.Text;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt.Identity;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Signing;

/// <summary>
/// Signs the list of problems, and the messages that assign or request work, with the client's certificate for the broker.
/// Also verifies the signatures of others.
/// </summary>
internal sealed partial class NoticeSigner(Credentials credentials, TimeProvider time, ILogger logger) : IDisposable
{
    // The maximum number of different signature faults that are logged. More would add no information.
    private const int MaxReports = 100;
    private readonly Lock _gate = new();
    private readonly HashSet<(string Place, string Fault)> _reported = [];
    private string? _stamp;
    private X509Certificate2? _own;
    private X509Certificate2Collection? _authorities;
    private long _number;

    /// <summary>Returns the message to send. It is signed if its kind needs that and there is a key; otherwise it is unchanged.</summary>
    /// <param name="topic">The message's topic.</param>
    /// <param name="place">The topic without its prefix.</param>
    /// <param name="json">The text.</param>
    public ReadOnlyMemory<byte> Sign(BulletinTopic topic, string place, ReadOnlyMemory<byte> json)
    {
        if (!IsSigned(topic, json.Span) || Sign(place, json.Span) is not { } signed)
        {
            return json;
        }

        if (topic.IsRetained && signed.Length > topic.MaxBytes + (topic.Kind == BulletinKind.Config ? NoticeSignature.MostBytes : 0))
        {
            LogTooLong(place);
            return json;
        }

        return signed;
    }

    /// <summary>Signs any JSON object. Returns null if the text is not an object, or if there is no key.</summary>
    public byte[]? Sign(string place, ReadOnlySpan<byte> json)
    {
        lock (_gate)
        {
            Renew();
            using var key = _own?.GetECDsaPrivateKey();
            if (key is not { KeySize: 256 } || SignedText.Body(json) is not { } body)
            {
                return null;
            }

            _number = Math.Max(_number + 1, time.GetUtcNow().ToUnixTimeMilliseconds());
            var signature = key.SignData(SignedText.Input(place, _number, body), HashAlgorithmName.SHA256);
            return SignedText.Join(
                body,
                new(SignedText.Protected, new(_number, [Convert.ToBase64String(_own!.RawData)]), Base64Url.EncodeToString(signature))
            ); // The key came from this certificate, so it is not null.
        }
    }

    /// <summary>Verifies and removes a message's signature. Returns only the text that was checked, with the result of the check.</summary>
    public Bulletin Read(BulletinTopic topic, string place, byte[] message)
    {
        if (
            topic.Kind
                is not (BulletinKind.Task or BulletinKind.Desired or BulletinKind.Config or BulletinKind.Birth or BulletinKind.Problems)
            || SignedText.Split(message) is not var (body, signature)
        )
        {
            return new(topic, message);
        }

        var isConfig = topic.Kind == BulletinKind.Config;
        var notice = new Bulletin(topic, body) { Message = isConfig ? message : default };
        if (Authorities() is not { } trusted)
        {
            return notice;
        }

        string? signer = null;
        var fault = signature is null ? "its signature cannot be read" : Fault(place, body, signature, trusted, time, out signer);
        if (fault is not null)
        {
            Report(place, fault);
        }

        return notice with
        {
            Signature = new(
                fault is null ? signer : null,
                signature?.Header.Number ?? 0,
                Convert.ToHexStringLower(SHA256.HashData(message)),
                fault
            )
            {
                // The name is known only if the signature fits the text.
                FormerSigner = isConfig && fault is not null && signer is not null && WasIssued(signature, trusted) ? signer : null,
            },
        };
    }

    /// <summary>True if a certificate's key can sign.</summary>
    public static bool CanSign(X509Certificate2 certificate)
    {
        using var key = certificate.GetECDsaPublicKey();
        return key is { KeySize: 256 };
    }

    /// <summary>Returns the reason why a signature is invalid; null if it is valid.</summary>
    public static string? Fault(
        string place,
        byte[] body,
        SignedMember signature,
        X509Certificate2Collection trusted,
        TimeProvider time,
        out string? signer
    )
    {
        signer = null;
        try
        {
            if (signature.Protected != SignedText.Protected || signature.Header is not { Number: >= 0, X5c: [{ } text] })
            {
                return "its signature must be ES256, with exactly one certificate";
            }

            using var certificate = X509CertificateLoader.LoadCertificate(Convert.FromBase64String(text));
            using var key = certificate.GetECDsaPublicKey();
            if (
                key?.VerifyData(
                    SignedText.Input(place, signature.Header.Number, body),
                    Base64Url.DecodeFromChars(signature.Signature),
                    HashAlgorithmName.SHA256
                ) != true
            )
            {
                return "its signature belongs to another text or topic";
            }

            signer = FleetCertificates.NameIn(certificate);
            return FleetCertificates.IsIssued(certificate, trusted, time)
                ? null
                : $"the certificate of '{signer}' that it was signed with is not issued by this fleet's authority, or not valid now";
        }
        catch (Exception exception) when (exception is FormatException or CryptographicException)
        {
            return "its signature cannot be read";
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _own?.Dispose();

    // A number is the time of its signature.
    private bool WasIssued(SignedMember? signature, X509Certificate2Collection trusted)
    {
        if (signature?.Header is not { X5c: [{ } text], Number: var number } || number > time.GetUtcNow().ToUnixTimeMilliseconds())
        {
            return false;
        }

        try
        {
            using var certificate = X509CertificateLoader.LoadCertificate(Convert.FromBase64String(text));
            return FleetCertificates.IsIssued(certificate, trusted, DateTimeOffset.FromUnixTimeMilliseconds(number));
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private void Report(string place, string fault)
    {
        lock (_gate)
        {
            if (_reported.Count < MaxReports && _reported.Add((place, fault)))
            {
                LogFault(place, fault);
            }
        }
    }

    // Only a controller's birth is signed, because it claims an epoch. An agent's birth has no room for a signature.
    private static bool IsSigned(BulletinTopic topic, ReadOnlySpan<byte> json) =>
        topic.Kind switch
        {
            BulletinKind.Task or BulletinKind.Desired or BulletinKind.Config or BulletinKind.Problems => true,
            BulletinKind.Birth => FleetJson.Read(json, FleetJson.Default.ControllerBirth) is not null,
            _ => false,
        };

    // Null without a file of authorities. No signature can be verified then.
    private X509Certificate2Collection? Authorities()
    {
        lock (_gate)
        {
            Renew();
            return _authorities;
        }
    }

    private void Renew()
    {
        if (credentials.Stamp() is var found && found == _stamp)
        {
            return;
        }

        try
        {
            _authorities = credentials.Authorities();
            var renewed = credentials.Certificate();
            _own?.Dispose();
            _own = renewed;
            _stamp = found;
            if (renewed is not null && renewed.PublicKey.Oid.Value != "1.2.840.10045.2.1")
            {
                LogNoKey(FleetCertificates.NameIn(renewed));
            }
        }
        catch (CredentialsException)
        {
            // The files are being replaced, or the certificate has expired, which the connection reports. Keep the previous credentials.
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The signature of a message on {Place} is not valid: {Fault}.")]
    private partial void LogFault(string place, string fault);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Place} is sent unsigned: with its signature it would exceed what a retained message may hold."
    )]
    private partial void LogTooLong(string place);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Tasks, requests and configuration are sent unsigned: the key of {Name} is not on the curve P-256. 'flame-edge identity' issues such keys."
    )]
    private partial void LogNoKey(string name);
}
