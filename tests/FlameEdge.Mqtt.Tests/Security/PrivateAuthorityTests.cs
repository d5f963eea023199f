using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>What an authority makes out, and what it refuses.</summary>
public sealed class PrivateAuthorityTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData(22, false)]
    [InlineData(23, true)]
    [InlineData(31, true)]
    public void A_certificate_ends_soon_in_the_last_quarter_of_its_life(int day, bool endsSoon)
    {
        var from = new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

        Assert.Equal(endsSoon, CertificateLife.EndsSoon(from, from.AddDays(30), from.AddDays(day)));
    }

    [Fact]
    public void An_authority_is_never_overwritten()
    {
        PrivateAuthority.Create(_folder["ca"], TimeProvider.System);
        var key = File.ReadAllText(_folder["ca/ca.key"]);

        var failure = Assert.Throws<StateException>(() => PrivateAuthority.Create(_folder["ca"], TimeProvider.System));

        Assert.Contains("never overwritten", failure.Message, StringComparison.Ordinal);
        Assert.Equal(key, File.ReadAllText(_folder["ca/ca.key"]));
    }

    [Theory]
    [InlineData("a/b")]
    [InlineData("+")]
    [InlineData("#")]
    [InlineData("../escape")]
    [InlineData("Press 1")]
    [InlineData("state")]
    [InlineData("")]
    public void A_name_that_is_no_topic_level_gets_no_certificate(string name)
    {
        var authority = PrivateAuthority.Create(_folder["ca"], TimeProvider.System);

        Assert.Throws<TopologyException>(() => authority.Issue(new IdentityRequest(name)));

        Assert.Empty(authority.List());
    }

    [Fact]
    public void A_retired_name_gets_no_certificate_before_the_old_one_has_expired()
    {
        var time = new Microsoft.Extensions.Time.Testing.FakeTimeProvider(TimeProvider.System.GetUtcNow());
        var authority = PrivateAuthority.Create(_folder["ca"], time);
        var issued = authority.Issue(new IdentityRequest("press-1") { Lifetime = TimeSpan.FromDays(30) });

        Assert.Equal(issued.Expires, authority.Retire("press-1"));
        Assert.False(File.Exists(issued.KeyFile));
        Assert.Contains(
            "press-1 was retired",
            Assert.Throws<StateException>(() => authority.Issue(new IdentityRequest("press-1"))).Message,
            StringComparison.Ordinal
        );
        Assert.Equal(issued.Expires, authority.Retire("press-1"));

        Assert.True(authority.TakeBack("press-1"));
        authority.Rotate("press-1", TimeSpan.FromDays(10));
        authority.Retire("press-1");
        time.Advance(TimeSpan.FromDays(31));
        authority.Issue(new IdentityRequest("press-1"));
    }

    [Fact]
    public void A_rotation_leaves_the_former_certificate_valid_and_listed_and_its_key_gone()
    {
        var authority = PrivateAuthority.Create(_folder["ca"], TimeProvider.System);
        var first = authority.Issue(new IdentityRequest("press-1"));
        var firstKey = File.ReadAllText(first.KeyFile!); // The present one has a key.

        var second = authority.Rotate("press-1", TimeSpan.FromDays(60));

        Assert.NotEqual(first.Serial, second.Serial);
        Assert.NotEqual(firstKey, File.ReadAllText(second.KeyFile!)); // The present one has a key.
        Assert.Equal(
            [(second.Serial, true), (first.Serial, false)],
            authority.List().Select(identity => (identity.Serial, identity.KeyFile is not null))
        );
        Assert.Throws<StateException>(() => authority.Issue(new IdentityRequest("press-1")));
    }

    [Fact]
    public void Keys_are_their_owners_alone()
    {
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("modes are a matter of Unix");
            return;
        }

        var authority = PrivateAuthority.Create(_folder["ca"], TimeProvider.System);
        var issued = authority.Issue(new IdentityRequest("press-1"));

        foreach (var file in new[] { _folder["ca/ca.key"], issued.KeyFile! }) // The present one has a key.
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }
    }

    public void Dispose() => _folder.Dispose();
}
