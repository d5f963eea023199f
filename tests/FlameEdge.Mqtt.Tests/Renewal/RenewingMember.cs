using System.Text.Json;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Mqtt.Tests.Renewal;

/// <summary>A member with copies of its certificate and key, and a state folder. It needs no broker.</summary>
internal sealed class RenewingMember : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly TimeProvider _time;

    public RenewingMember(IssuedIdentity identity, string caFile, TimeProvider time)
    {
        _time = time;
        Name = identity.Name;
        Options = new()
        {
            CaFile = caFile,
            CertificateFile = _folder["own.pem"],
            KeyFile = _folder["own.key"],
            RenewalFolder = State,
        };
        Credentials = new(Options, time);
        Files = new(State);
        Copy(identity);
    }

    public string Name { get; }

    public string State => _folder["state"];

    public MqttOptions Options { get; }

    public Credentials Credentials { get; }

    public RenewedFiles Files { get; }

    public string Serial
    {
        get
        {
            using var certificate = Credentials.Certificate()!;
            return certificate.SerialNumber;
        }
    }

    /// <summary>What an operator does after <c>identity rotate</c>.</summary>
    public void Copy(IssuedIdentity identity)
    {
        File.Copy(identity.CertificateFile, Options.CertificateFile!, overwrite: true);
        File.Copy(identity.KeyFile!, Options.KeyFile!, overwrite: true);
    }

    public PendingRenewal Pending()
    {
        using var present = Credentials.Certificate()!;
        return new(Files, present);
    }

    /// <summary>Its signed note.</summary>
    /// <param name="request">The signing request; by default its own.</param>
    /// <param name="topicOf">The member on whose topic it is sent; by default its own.</param>
    public byte[] Ask(string? request = null, string? topicOf = null)
    {
        using var pending = Pending();
        using var signer = new NoticeSigner(Credentials, _time, NullLogger.Instance);
        var life = Credentials.Life()!;
        var note = new CertificateNote(life.From, life.Until) { Request = request ?? pending.Request };
        var json = JsonSerializer.SerializeToUtf8Bytes(note, RenewalJson.Default.CertificateNote);
        return signer.Sign(CertificateTopics.PlaceOf(topicOf ?? Name), json)!;
    }

    /// <summary>Gives it a certificate; returns what is wrong with it.</summary>
    public string? Accept(string? certificate)
    {
        using var pending = Pending();
        return pending.Accept(certificate!, Credentials.Authorities()!, _time);
    }

    public void Dispose() => _folder.Dispose();
}
