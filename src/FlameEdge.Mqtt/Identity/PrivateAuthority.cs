using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Identity;

/// <summary>A certificate authority in a folder. It issues certificates for agents, controllers, operators and brokers.</summary>
/// <remarks>ECDSA on P-256, PEM files, keys readable by their owner alone. <code>
/// ca.pem, ca.key                the authority; only ca.pem is ever given away
/// issued/NAME.pem, NAME.key     the present certificate of NAME and its key
/// issued/former/NAME.SERIAL.pem certificates that were replaced, or whose device was retired; they stay valid until they expire
/// </code></remarks>
internal sealed class PrivateAuthority
{
    /// <summary>The longest lifetime of a certificate, which is also the lifetime of the authority.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromDays(3650);

    private readonly IdentityFolder _folder;
    private readonly TimeProvider _time;

    private PrivateAuthority(IdentityFolder folder, TimeProvider time)
    {
        _folder = folder;
        _time = time;
    }

    /// <summary>The authority's files.</summary>
    internal IdentityFolder Folder => _folder;

    /// <summary>Makes an authority in a folder that has none.</summary>
    /// <exception cref="StateException">
    /// The folder cannot be written, or already has an authority. An authority is never overwritten, because all certificates of the fleet
    /// depend on it.
    /// </exception>
    public static PrivateAuthority Create(string path, TimeProvider time)
    {
        var folder = new IdentityFolder(path);
        if (folder.HasAuthority)
        {
            throw new StateException(
                $"{folder.AuthorityCertificate} exists: "
                    + "an authority is never overwritten, because all certificates of its fleet depend on it; choose another folder"
            );
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=FlameEdge private authority", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(
                certificateAuthority: true,
                hasPathLengthConstraint: true,
                pathLengthConstraint: 0,
                critical: true
            )
        );
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true)
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        var now = time.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now - CertificateLife.ClockSlack, now + Longest);
        folder.WriteAuthority(certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
        return new PrivateAuthority(folder, time);
    }

    /// <summary>Opens the authority in a folder.</summary>
    /// <exception cref="StateException">The folder has no authority.</exception>
    public static PrivateAuthority Open(string path, TimeProvider time)
    {
        var folder = new IdentityFolder(path);
        return folder.HasAuthority
            ? new PrivateAuthority(folder, time)
            : throw new StateException($"{path} holds no authority; make one with 'flame-edge identity init --folder {path}'");
    }

    /// <summary>Issues a first certificate for a name.</summary>
    /// <param name="wanted">The certificate's name, purpose and lifetime.</param>
    /// <returns>The new certificate, with the paths of its files.</returns>
    /// <exception cref="TopologyException">The name cannot be a topic level, or a host is invalid.</exception>
    /// <exception cref="StateException">The name has a certificate that is valid: rotate it.</exception>
    public IssuedIdentity Issue(IdentityRequest wanted)
    {
        RequireSafe(wanted.Name);
        if (_folder.Find(wanted.Name) is { } present && present.Expires > _time.GetUtcNow())
        {
            throw new StateException(
                $"{wanted.Name} has a certificate until {present.Expires.UtcDateTime:u}; replace it with 'flame-edge identity rotate {wanted.Name}'"
            );
        }

        RequireNotRetired(wanted.Name);
        return Write(wanted);
    }

    /// <summary>
    /// Refuses the name of a retired gateway whose certificate is still valid. The old key would get the new gateway's rights.
    /// </summary>
    /// <exception cref="StateException">The name is retired and still has a valid certificate.</exception>
    internal void RequireNotRetired(string name)
    {
        if (
            IsRetired(name)
            && _folder.All().Where(former => former.Name == name).Max(former => former.Expires) is var until
            && until > _time.GetUtcNow()
        )
        {
            throw new StateException(
                $"{name} was retired, and its certificate is valid until {until.UtcDateTime:u}: "
                    + $"use another name until then, or take the gateway back with 'flame-edge fleet forget {name} --undo --folder DIR'"
            );
        }
    }

    /// <summary>True if the name had a certificate and has none now.</summary>
    internal bool IsRetired(string name) => _folder.Find(name) is null && _folder.FormerOf(name).Any();

    /// <summary>Retires a gateway. Its key is deleted, and its name gets no new certificate until the present one has expired.</summary>
    /// <returns>The time at which the name is free again; null if it has no certificate here.</returns>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public DateTimeOffset? Retire(string name)
    {
        RequireSafe(name);
        _folder.SetAside(name);
        return _folder.All().Where(former => former.Name == name).Select(former => (DateTimeOffset?)former.Expires).Max();
    }

    /// <summary>Restores a retired gateway's certificate, which can then be rotated. The key exists only on the gateway.</summary>
    /// <returns>False if there is no such retired gateway.</returns>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public bool TakeBack(string name)
    {
        RequireSafe(name);
        return _folder.Find(name) is null && _folder.BringBack(name);
    }

    /// <summary>
    /// Gives a name a new key and certificate of the same kind, for the same hosts; the former certificate stays valid until it expires.
    /// </summary>
    /// <exception cref="TopologyException">The name cannot be a topic level.</exception>
    /// <exception cref="StateException">The name has no certificate.</exception>
    public IssuedIdentity Rotate(string name, TimeSpan lifetime)
    {
        RequireSafe(name);
        var present = _folder.Find(name)
            ?? throw new StateException($"{name} has no certificate here; give it one with 'flame-edge identity issue {name}'");
        return Write(
            new IdentityRequest(name)
            {
                IsServer = present.IsServer,
                Hosts = present.Hosts,
                Lifetime = lifetime,
            }
        );
    }

    /// <summary>Every certificate issued, the former ones too, by name and then the newest first.</summary>
    public IReadOnlyList<IssuedIdentity> List() =>
        [.. _folder.All().OrderBy(identity => identity.Name, StringComparer.Ordinal).ThenByDescending(identity => identity.Expires)];

    /// <summary>Issues a certificate for a signing request. The private key stays on the gateway.</summary>
    /// <param name="wanted">The name that the operator expects, and the certificate's lifetime.</param>
    /// <param name="request">The gateway's request.</param>
    /// <param name="isReplacing">True to approve the request even if the name has a valid certificate.</param>
    /// <exception cref="TopologyException">The request is for another name.</exception>
    /// <exception cref="StateException">The name has a valid certificate, or was retired.</exception>
    internal IssuedIdentity Approve(IdentityRequest wanted, SigningRequest request, bool isReplacing)
    {
        RequireSafe(wanted.Name);
        if (!request.IsFor(wanted.Name))
        {
            throw new TopologyException($"the request is not for 'CN={wanted.Name}'; make it again with this name and no other field");
        }

        if (_folder.Find(wanted.Name) is { } present && (present.IsServer || (!isReplacing && present.Expires > _time.GetUtcNow())))
        {
            var remedy = present.IsServer
                ? "it belongs to a broker, so choose another name"
                : "add --replace if this gateway takes its place";
            throw new StateException($"{wanted.Name} has a certificate until {present.Expires.UtcDateTime:u}; {remedy}");
        }

        RequireNotRetired(wanted.Name);
        return Certify(wanted, request.Key);
    }

    /// <summary>Issues a certificate for an existing key. The caller must have checked that the name may get one.</summary>
    internal IssuedIdentity Certify(IdentityRequest wanted, PublicKey key)
    {
        RequireSafe(wanted.Name);
        var certificate = Sign(wanted, key);
        var present = _folder.Find(wanted.Name);
        if (present is null || SigningRequest.FingerprintIn(present.CertificateFile) != SigningRequest.FingerprintOf(key))
        {
            _folder.DeleteKey(wanted.Name);
        }

        _folder.Write(wanted.Name, certificate, key: null);
        _folder.DeleteExpired(wanted.Name, _time.GetUtcNow());
        return _folder.Find(wanted.Name)!; // The certificate was just written, so it is found.
    }

    private static void RequireSafe(string name)
    {
        if (!SafeName.IsSafe(name))
        {
            var nearest = SafeName.From(name) is { } safe ? $"; '{safe}' would fit" : string.Empty;
            throw new TopologyException(
                $"'{name}' cannot be an agent's name: "
                    + $"use 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes, and none of {string.Join(", ", SafeName.Reserved)}{nearest}"
            );
        }
    }

    // RFC 5280, 4.2.1.1. Strict clients, such as Python 3.13, refuse a certificate without it.
    private static X509AuthorityKeyIdentifierExtension KeyIdentifierOf(X509Certificate2 authority) =>
        X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(
            authority.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault() ?? new(authority.PublicKey, critical: false)
        );

    private IssuedIdentity Write(IdentityRequest wanted)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _folder.Write(wanted.Name, Sign(wanted, new PublicKey(key)), key.ExportPkcs8PrivateKeyPem());
        return _folder.Find(wanted.Name)!; // The certificate was just written, so it is found.
    }

    private string Sign(IdentityRequest wanted, PublicKey key)
    {
        if (wanted.Lifetime <= TimeSpan.Zero || wanted.Lifetime > Longest)
        {
            throw new TopologyException(
                $"a certificate is valid for at most {Longest.TotalDays:0} days, not {wanted.Lifetime.TotalDays:0.##} days"
            );
        }

        using var authority = _folder.ReadAuthority();
        var now = _time.GetUtcNow();

        // Keep the validity within the authority's own. The clock slack could otherwise start it earlier.
        var first = new DateTimeOffset(authority.NotBefore.ToUniversalTime(), TimeSpan.Zero);
        var last = new DateTimeOffset(authority.NotAfter.ToUniversalTime(), TimeSpan.Zero);
        if (now < first || now >= last)
        {
            throw new StateException(
                $"the authority is valid from {first.UtcDateTime:u} to {last.UtcDateTime:u} only: "
                    + "check this machine's clock, or make a new authority in another folder"
            );
        }

        var from = now - CertificateLife.ClockSlack < first ? first : now - CertificateLife.ClockSlack;
        var until = now + wanted.Lifetime < last ? now + wanted.Lifetime : last;
        var request = wanted.ToRequest(key);
        request.CertificateExtensions.Add(KeyIdentifierOf(authority));
        using var certificate = request.Create(authority, from, until, RandomNumberGenerator.GetBytes(16));
        return certificate.ExportCertificatePem();
    }
}
