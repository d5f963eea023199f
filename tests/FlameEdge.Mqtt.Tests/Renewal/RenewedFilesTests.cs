using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests.Renewal;

/// <summary>What a device accepts, and which of its certificates it uses.</summary>
public sealed class RenewedFilesTests : IDisposable
{
    private const string Name = "press-1";

    private readonly TemporaryFolder _folder = new();
    private readonly TestClock _clock = new();
    private readonly PrivateAuthority _issuer;
    private readonly RenewingMember _member;

    public RenewedFilesTests()
    {
        _issuer = PrivateAuthority.Create(_folder["ca"], _clock);
        _member = new(_issuer.Issue(new(Name)), _folder["ca/ca.pem"], _clock);
        _clock.Advance(TimeSpan.FromDays(15));
    }

    [Fact]
    public void A_device_stores_only_the_certificate_that_it_has_asked_for()
    {
        using var otherKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var stranger = PrivateAuthority.Create(_folder["other"], _clock);

        Assert.Equal("is for another key", Offer(_issuer.Certify(new(Name), new PublicKey(otherKey))));
        Assert.Equal("is for another name", Offer(_issuer.Certify(new("press-2"), NextKey())));
        Assert.StartsWith("was issued by another authority", Offer(stranger.Certify(new(Name), NextKey())), StringComparison.Ordinal);
        var brokers = _issuer.Certify(new(Name) { IsServer = true }, NextKey());
        Assert.StartsWith("was issued by another authority", Offer(brokers), StringComparison.Ordinal);
        var brief = _issuer.Certify(new(Name) { Lifetime = TimeSpan.FromDays(1) }, NextKey());
        Assert.Equal("ends no later than the present one", Offer(brief));
        Assert.Equal("cannot be read", _member.Accept("no certificate"));
        Assert.False(File.Exists(_member.Files.Pair));
    }

    [Fact]
    public void The_newest_valid_pair_is_used()
    {
        var renewed = Renew();
        Assert.Equal(renewed.Serial, _member.Serial);

        _clock.Advance(TimeSpan.FromDays(1));
        var rotated = _issuer.Rotate(Name, TimeSpan.FromDays(2));
        _member.Copy(rotated);
        Assert.Equal(rotated.Serial, _member.Serial);

        _clock.Advance(TimeSpan.FromDays(3));
        Assert.Equal(renewed.Serial, _member.Serial);
        Assert.Contains("expired", _member.Credentials.InUse()?.Skipped, StringComparison.Ordinal);
    }

    [Fact]
    public void A_renewed_certificate_outlasts_the_configured_one_and_is_named_when_it_ends()
    {
        var renewed = Renew();
        _clock.Advance(TimeSpan.FromDays(29));
        Assert.Equal(renewed.Serial, _member.Serial);

        _clock.Advance(TimeSpan.FromDays(2));

        var failure = Assert.Throws<CredentialsException>(() => _member.Serial);
        Assert.Contains($"{_member.Files.Pair} expired", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Direct_channels_show_the_renewed_certificate_without_a_restart()
    {
        using var trust = new PeerTrust(_member.Options, new(Name), _clock);

        var renewed = Renew();

        using var shown = trust.Certificate().TargetCertificate;
        Assert.Equal(renewed.Serial, shown.SerialNumber);
        Assert.Null(trust.Fault(shown, new(Name), announced: null));
    }

    [Theory]
    [InlineData("ca", "press-2")]
    [InlineData("other", Name)]
    public void A_device_with_another_name_or_fleet_leaves_its_renewed_certificate(string authority, string name)
    {
        PrivateAuthority.Create(_folder["other"], _clock);
        var older = PrivateAuthority.Open(_folder[authority], _clock).Issue(new(name));
        _clock.Advance(TimeSpan.FromDays(1));
        Renew();

        _member.Copy(older);
        _member.Options.CaFile = _folder[authority, "ca.pem"];

        Assert.Equal(older.Serial, _member.Serial);
    }

    [Fact]
    public void A_kill_before_the_used_key_was_deleted_leaves_the_new_pair_and_another_next_key()
    {
        var used = SigningRequest.FingerprintOf(NextKey());
        var file = Assert.Single(Directory.GetFiles(_member.State));
        var text = File.ReadAllText(file);
        var renewed = Renew();

        File.WriteAllText(file, text);

        Assert.Equal(renewed.Serial, _member.Serial);
        Assert.NotEqual(used, SigningRequest.FingerprintOf(NextKey()));
    }

    public void Dispose()
    {
        _member.Dispose();
        _folder.Dispose();
    }

    private PublicKey NextKey()
    {
        using var pending = _member.Pending();
        return SigningRequest.Read(pending.Request)!.Key;
    }

    private string? Offer(IssuedIdentity identity) => _member.Accept(File.ReadAllText(identity.CertificateFile));

    private IssuedIdentity Renew()
    {
        var renewed = _issuer.Certify(new(Name), NextKey());
        Assert.Null(Offer(renewed));
        return renewed;
    }
}
