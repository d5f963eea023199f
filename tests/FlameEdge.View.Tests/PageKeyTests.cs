using FlameEdge.Testing;
using FlameEdge.View.Serving;

namespace FlameEdge.View.Tests;

/// <summary>The key in the page's address.</summary>
public sealed class PageKeyTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_key_lasts_until_it_is_replaced_and_only_its_owner_can_read_it()
    {
        var first = KeyOf();
        Assert.Equal(first, KeyOf());

        var second = KeyOf(isNew: true);

        Assert.NotEqual(first, second);
        Assert.Equal(second, KeyOf());
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, new FileInfo(_folder["own/secret"]).UnixFileMode);
    }

    [Fact]
    public void Another_password_or_login_ends_the_access_of_old_cookies() =>
        Assert.Distinct([KeyOf(), KeyOf(login: "operator"), KeyOf(password: "pump-in-the-yard"), KeyOf(password: "fan-on-the-roof")]);

    [Fact]
    public void A_page_without_a_place_for_its_key_starts_with_a_warning()
    {
        using var log = new StringWriter();
        File.WriteAllText(_folder["own"], "a file");

        Assert.NotEqual(
            PageSecret.Keep(_folder["own/secret"], isNew: false, log),
            PageSecret.Keep(_folder["own/secret"], isNew: false, log)
        );
        Assert.Contains("lasts only until the next start", log.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0x00, 32)]
    [InlineData(0xFF, 32)]
    [InlineData(0x00, 20)]
    public void A_damaged_secret_is_replaced_with_a_warning(byte filling, int bytes)
    {
        using var log = new StringWriter();
        var damaged = PageSecret.Keep(_folder["secret"], isNew: false, log);
        damaged.AsSpan(0, bytes).Fill(filling);
        File.WriteAllBytes(_folder["secret"], damaged);

        var secret = PageSecret.Keep(_folder["secret"], isNew: false, log);

        Assert.NotEqual(damaged, secret);
        Assert.Equal(secret, PageSecret.Keep(_folder["secret"], isNew: false, log));
        Assert.Contains("is damaged", Assert.Single(log.ToString().Trim().Split('\n')), StringComparison.Ordinal);
    }

    private string KeyOf(bool isNew = false, string login = "people", string? password = null) =>
        new PageKey(
            PageSecret.Keep(_folder["own/secret"], isNew, TextWriter.Null),
            login,
            password is null ? null : new(password, TimeProvider.System)
        ).Text;
}
