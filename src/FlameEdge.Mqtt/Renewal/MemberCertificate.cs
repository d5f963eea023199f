using FlameEdge.Mqtt.Identity;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>A member's certificate, as the member reports it.</summary>
/// <param name="Name">The member.</param>
/// <param name="Life">How long the certificate is valid.</param>
internal sealed record MemberCertificate(string Name, CertificateLife Life)
{
    /// <summary>The signed note that asks for the next certificate; empty if the member does not ask.</summary>
    public ReadOnlyMemory<byte> Request { get; init; }

    /// <summary>The reason why the member gets no new certificate, if it knows one.</summary>
    public string? Problem { get; init; }

    public bool IsAsking => !Request.IsEmpty;
}
