using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>Whose signature holds, for which text and where.</summary>
public sealed class NoticeSignerTests : IDisposable
{
    private const string Place = "fleet/press-1/task";
    private static readonly BulletinTopic s_topic = BulletinTopic.OfFleet(new("press-1"), BulletinKind.Task);
    private readonly TestIdentities _identities = new();
    private readonly List<NoticeSigner> _signers = [];

    [Fact]
    public void A_signed_notice_names_its_signer_and_comes_back_as_it_was()
    {
        var boss = SignerOf(_identities.Issued("boss"));
        var first = Read(boss.Sign(Place, "{\"epoch\":4}"u8)!);
        var second = Read(boss.Sign(Place, "{\"epoch\":4}"u8)!);

        Assert.Equal("{\"epoch\":4}", Encoding.UTF8.GetString(first.Json.Span));
        Assert.Equal(("boss", null), (first.Signature!.Signer, first.Signature.Fault));
        Assert.True(second.Signature!.Number > first.Signature.Number);
        Assert.NotEqual(first.Signature.Hash, second.Signature.Hash);
    }

    [Fact]
    public void A_notice_that_was_changed_moved_or_signed_by_a_stranger_has_no_signer()
    {
        var signed = SignerOf(_identities.Issued("boss")).Sign(Place, "{\"epoch\":4}"u8)!;
        var text = Encoding.UTF8.GetString(signed);
        using var strangers = new TestIdentities();
        strangers.Issue("boss");
        using var stranger = new NoticeSigner(
            new Credentials(strangers.OptionsOf("boss", 1), TimeProvider.System),
            TimeProvider.System,
            NullLogger.Instance
        );

        RequireFault(
            "belongs to another text",
            Read(Encoding.UTF8.GetBytes(text.Replace("\"epoch\":4", "\"epoch\":5", StringComparison.Ordinal)))
        );
        RequireFault(
            "belongs to another text",
            Read(Encoding.UTF8.GetBytes(text.Replace("\"number\":1", "\"number\":2", StringComparison.Ordinal)))
        );
        RequireFault(
            "belongs to another text",
            SignerOf("boss").Read(BulletinTopic.OfFleet(new("press-2"), BulletinKind.Task), "fleet/press-2/task", signed)
        );
        RequireFault(
            "ES256",
            Read(Encoding.UTF8.GetBytes(text.Replace(SignedText.Protected, "eyJhbGciOiJub25lIn0", StringComparison.Ordinal)))
        );
        RequireFault("not issued by this fleet's authority", Read(stranger.Sign(Place, "{}"u8)!));
    }

    [Fact]
    public void A_configuration_has_a_former_signer_only_if_expiry_is_its_one_fault()
    {
        const string place = "fleet/press-1/config";
        var credentials = new Credentials(_identities.OptionsOf(null, 1), TimeProvider.System);
        _identities.Issue("desk");
        using var desk = new NoticeSigner(
            new(_identities.OptionsOf("desk", 1), TimeProvider.System),
            TimeProvider.System,
            NullLogger.Instance
        );
        using var later = new NoticeSigner(credentials, new VirtualClock(TimeProvider.System.GetUtcNow().AddYears(3)), NullLogger.Instance);
        using var strangers = new TestIdentities();
        strangers.Issue("desk");
        using var stranger = new NoticeSigner(
            new(strangers.OptionsOf("desk", 1), TimeProvider.System),
            TimeProvider.System,
            NullLogger.Instance
        );
        var message = desk.Sign(place, "{}"u8)!;

        Assert.Equal((null, "desk"), SignersOf(message));
        Assert.Equal((null, null), SignersOf(desk.Sign("fleet/press-2/config", "{}"u8)!));
        Assert.Equal((null, null), SignersOf(stranger.Sign(place, "{}"u8)!));

        (string?, string?) SignersOf(byte[] signed)
        {
            var signature = later.Read(BulletinTopic.OfFleet(new("press-1"), BulletinKind.Config), place, signed).Signature!;
            return (signature.Signer, signature.FormerSigner);
        }
    }

    [Fact]
    public void A_certificate_that_has_expired_or_belongs_to_a_broker_signs_nothing()
    {
        PrivateAuthority.Open(Path.GetDirectoryName(_identities.CaFile)!, TestIdentities.Past).Issue(new IdentityRequest("old"));
        using var old = new NoticeSigner(
            new Credentials(_identities.OptionsOf("old", 1), TestIdentities.Past),
            TestIdentities.Past,
            NullLogger.Instance
        );
        RequireFault("not valid now", Read(old.Sign(Place, "{}"u8)!));
        RequireFault("not issued by this fleet's authority", Read(SignerOf("broker").Sign(Place, "{}"u8)!));
    }

    [Fact]
    public void What_is_too_long_with_its_signature_is_sent_without_it_and_other_kinds_are_never_signed()
    {
        var boss = SignerOf(_identities.Issued("boss"));
        ReadOnlyMemory<byte> fits = Encoding.UTF8.GetBytes($"{{\"a\":\"{new string('x', 3300)}\"}}");
        ReadOnlyMemory<byte> tooLong = Encoding.UTF8.GetBytes($"{{\"a\":\"{new string('x', 3600)}\"}}");

        Assert.InRange(boss.Sign(s_topic, Place, fits).Length, fits.Length + 600, BulletinTopic.MaximumRetainedBytes);
        Assert.Equal(tooLong, boss.Sign(s_topic, Place, tooLong));
        Assert.Equal(fits, boss.Sign(BulletinTopic.OfFleet(new("boss"), BulletinKind.State), "fleet/boss/state", fits));
    }

    public void Dispose()
    {
        _signers.ForEach(signer => signer.Dispose());
        _identities.Dispose();
    }

    private static void RequireFault(string says, Bulletin notice)
    {
        Assert.Null(notice.Signature!.Signer);
        Assert.Contains(says, notice.Signature.Fault, StringComparison.Ordinal);
        Assert.DoesNotContain("signed", Encoding.UTF8.GetString(notice.Json.Span), StringComparison.Ordinal);
    }

    private Bulletin Read(byte[] message) => SignerOf(name: null).Read(s_topic, Place, message);

    private NoticeSigner SignerOf(string? name)
    {
        var signer = new NoticeSigner(
            new Credentials(_identities.OptionsOf(name, 1), TimeProvider.System),
            TimeProvider.System,
            NullLogger.Instance
        );
        _signers.Add(signer);
        return signer;
    }
}
