using System.Security.Cryptography.X509Certificates;

namespace FlameEdge.Mqtt.Identity;

/// <summary>How long a certificate is valid, and when it should be replaced.</summary>
/// <param name="From">The start of the validity period.</param>
/// <param name="Until">The end of the validity period.</param>
internal sealed record CertificateLife(DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>
    /// A certificate is valid from this long before it is issued, so that a computer with a slow clock can use it at once.
    /// </summary>
    public static readonly TimeSpan ClockSlack = TimeSpan.FromMinutes(5);

    // With the default lifetime of 30 days, an operator has 15 days to answer a request, and is warned in the last 7.
    private const double RenewedPart = 0.5;
    private const double LastPart = 0.25;

    /// <summary>The certificate's lifetime, without the clock slack.</summary>
    public TimeSpan Length => Until - From > ClockSlack ? Until - From - ClockSlack : Until - From;

    public static CertificateLife Of(X509Certificate2 certificate) =>
        new(new DateTimeOffset(certificate.NotBefore.ToUniversalTime()), new DateTimeOffset(certificate.NotAfter.ToUniversalTime()));

    /// <summary>True in the last quarter of the certificate's lifetime.</summary>
    public static bool EndsSoon(DateTimeOffset from, DateTimeOffset until, DateTimeOffset now) =>
        new CertificateLife(from, until).EndsSoon(now);

    /// <inheritdoc cref="EndsSoon(DateTimeOffset, DateTimeOffset, DateTimeOffset)"/>
    public bool EndsSoon(DateTimeOffset now) => Until - now < Length * LastPart;

    /// <summary>True in the first quarter of the certificate's lifetime.</summary>
    public bool IsFresh(DateTimeOffset now) => Until - now > Length * (1 - LastPart);

    /// <summary>The time until half of the certificate's lifetime is over; zero or less from then on.</summary>
    public TimeSpan UntilRenewal(DateTimeOffset now) => Until - now - (Length * RenewedPart);
}
