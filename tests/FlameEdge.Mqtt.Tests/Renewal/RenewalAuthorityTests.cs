using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests.Renewal;

/// <summary>Who gets a new certificate, and who does not. The member's first one is half over.</summary>
[Trait("group", "all")]
public sealed class RenewalAuthorityTests : IDisposable
{
    private const string Name = "press-1";
    private static readonly TimeSpan s_half = TimeSpan.FromDays(15);

    private readonly TemporaryFolder _folder = new();
    private readonly TestClock _clock = new();
    private readonly PrivateAuthority _issuer;
    private readonly RenewalAuthority _authority;
    private readonly RenewingMember _member;

    public RenewalAuthorityTests()
    {
        _issuer = PrivateAuthority.Create(_folder["ca"], _clock);
        _authority = new(_folder["ca"], _clock);
        _member = NewMember(new(Name) { Hosts = ["press.plant.local"] });
        _clock.Advance(s_half);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(30 * 24 * 60)]
    public void Twenty_renewals_keep_the_length_of_life_and_leave_few_files(int minutes)
    {
        var length = TimeSpan.FromMinutes(minutes);
        using var member = NewMember(new("press-2") { Lifetime = length });
        for (var renewal = 0; renewal < 20; renewal++)
        {
            Assert.Equal(length / 2, member.Credentials.Life()!.UntilRenewal(_clock.GetUtcNow()));
            _clock.Advance(length / 2);

            Assert.Null(member.Accept(_authority.Answer("press-2", member.Ask(), isRetired: false)!.Certificate));

            Assert.Equal(_clock.GetUtcNow() + length, member.Credentials.Life()!.Until);
        }

        Assert.Equal(3, _issuer.List().Count(identity => identity.Name == "press-2"));
        Assert.Equal([member.Files.Pair], Directory.GetFiles(member.State));
        Assert.False(File.Exists(_folder["ca/issued/press-2.key"]));
    }

    [Fact]
    public void What_a_request_asks_beyond_its_name_is_not_granted()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var greedy = new IdentityRequest(Name) { IsServer = true, Hosts = ["broker.plant.local"] }.ToRequest(new PublicKey(key));
        var text = greedy.CreateSigningRequestPem(X509SignatureGenerator.CreateForECDsa(key));

        Assert.NotNull(Answer(_member.Ask(text)).Certificate);

        var issued = _issuer.List()[0];
        Assert.False(issued.IsServer);
        Assert.Equal(["press.plant.local"], issued.Hosts);
    }

    [Fact]
    public void A_replayed_request_gets_the_same_certificate_and_later_none()
    {
        var request = _member.Ask();
        var first = Answer(request);
        _clock.Advance(TimeSpan.FromDays(1));

        Assert.Equal(first, Answer(request));

        Assert.Null(_member.Accept(first.Certificate));
        _clock.Advance(TimeSpan.FromDays(10));
        Assert.NotNull(Answer(_member.Ask()).Certificate);
        IsRefused(request, "was replaced");
    }

    [Fact]
    public void A_member_gets_no_certificate_for_another_name()
    {
        using var other = NewMember(new("press-2"));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

        IsRefused(_member.Ask(SigningRequest.Write("press-2", key)), "'press-1' asks for a certificate with a different name");
        IsRefused(other.Ask(SigningRequest.Write(Name, key), topicOf: Name), "'press-2' asks for a certificate with a different name");
        IsRefused(other.Ask(SigningRequest.Write(Name, key)), "another text or topic");
    }

    [Fact]
    public void A_retired_device_gets_none_until_it_is_taken_back()
    {
        Assert.Contains("was retired", _authority.Answer(Name, _member.Ask(), isRetired: true)!.Refusal, StringComparison.Ordinal);
        _issuer.Retire(Name);
        IsRefused(_member.Ask(), "was retired");

        _issuer.TakeBack(Name);

        Assert.NotNull(Answer(_member.Ask()).Certificate);
    }

    [Fact]
    public void A_key_that_was_rotated_away_gets_none()
    {
        _issuer.Rotate(Name, s_half);

        IsRefused(_member.Ask(), "was replaced");
    }

    [Fact]
    public void A_request_that_has_waited_beyond_its_certificate_gets_none()
    {
        var request = _member.Ask();
        _clock.Advance(s_half + TimeSpan.FromSeconds(1));

        IsRefused(request, "not valid now");
    }

    [Fact]
    public void A_certificate_of_another_authority_gets_none()
    {
        var identity = PrivateAuthority.Create(_folder["other"], _clock).Issue(new(Name));
        using var stranger = new RenewingMember(identity, _folder["other/ca.pem"], _clock);

        IsRefused(stranger.Ask(), "not issued by this fleet's authority");
    }

    [Fact]
    public void A_member_cannot_renew_again_at_once()
    {
        _member.Accept(Answer(_member.Ask()).Certificate);

        IsRefused(_member.Ask(), "first quarter");
    }

    [Fact]
    public void A_request_that_is_unsigned_or_malformed_gets_none()
    {
        using var wide = ECDsa.Create(ECCurve.NamedCurves.nistP384);

        IsRefused(SignedText.Split(_member.Ask())!.Value.Body, "not signed");
        IsRefused(_member.Ask("no request"), "is not a signing request");
        IsRefused(_member.Ask(SigningRequest.Write(Name, wide)), "P-256");
        Assert.Null(_authority.Answer(Name, Encoding.UTF8.GetBytes("[1,"), isRetired: false));
    }

    [Fact]
    public void No_changed_byte_of_a_request_gets_another_key_certified_or_throws()
    {
        var request = _member.Ask();
        var right = Answer(request).Certificate;
        for (var index = 0; index < request.Length; index++)
        {
            byte[] changed = [.. request];
            changed[index] ^= 1;

            Assert.Equal(right, _authority.Answer(Name, changed, isRetired: false)?.Certificate ?? right);
        }
    }

    [Fact]
    public void Two_copies_of_the_folder_can_answer_in_turn()
    {
        Directory.CreateDirectory(_folder["copy/issued"]);
        foreach (var file in new[] { "ca.pem", "ca.key", $"issued/{Name}.pem" })
        {
            File.Copy(_folder["ca", file], _folder["copy", file]);
        }

        var copy = new RenewalAuthority(_folder["copy"], _clock);
        foreach (var authority in new[] { copy, _authority, copy })
        {
            Assert.Null(_member.Accept(authority.Answer(Name, _member.Ask(), isRetired: false)!.Certificate));
            _clock.Advance(s_half);
        }
    }

    public void Dispose()
    {
        _member.Dispose();
        _folder.Dispose();
    }

    private RenewingMember NewMember(IdentityRequest wanted) => new(_issuer.Issue(wanted), _folder["ca/ca.pem"], _clock);

    private CertificateAnswer Answer(byte[] request) => _authority.Answer(Name, request, isRetired: false)!;

    private void IsRefused(byte[] request, string reason)
    {
        var before = _issuer.List().Count;
        var answer = Answer(request);
        Assert.Contains(reason, answer.Refusal, StringComparison.Ordinal);
        Assert.Null(answer.Certificate);
        Assert.Equal(before, _issuer.List().Count);
    }
}
