using System.Net;
using System.Security.Cryptography;
using FlameEdge.Testing;
using FlameEdge.View.People;
using FlameEdge.View.Serving;
using Microsoft.Extensions.Time.Testing;
using static FlameEdge.View.Tests.People.LoginPage;

namespace FlameEdge.View.Tests.People;

/// <summary>How a login begins and ends.</summary>
[Trait("group", "broker")]
public class LoginTests
{
    [Fact]
    public async Task A_login_outlasts_a_restart_but_not_a_logout_or_a_new_key()
    {
        await using var page = await StartAsync();
        var anna = await page.BrowserAsync(" anna");
        var vera = await page.BrowserAsync("Vera");

        await page.RestartAsync();
        await page.PressAsync(vera, "/api/logout", new { });

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.Unauthorized), (await page.GetAsync(anna), await page.GetAsync(vera)));
        await page.RestartAsync(hasNewKey: true);
        Assert.Equal(HttpStatusCode.Unauthorized, await page.GetAsync(anna));
    }

    [Theory]
    [InlineData("47035ed8")]
    [InlineData("3bb77835")]
    [InlineData("f62a8d4f")]
    [InlineData("b2d5782f")]
    [InlineData("7e1fb30c")]
    [Trait("Category", "Golden")]
    public async Task A_person_that_a_release_stored_logs_in_and_may_act(string release)
    {
        using var folder = ReleasedFolder.Unpack($"{release}/watch");
        await using var page = await StartAsync();
        page.SetPeople(await File.ReadAllLinesAsync(folder["gw-2/flame-edge/people"]));
        var browser = await page.BrowserAsync();

        await page.LogInAsync(browser, "late-shift", "only-for-this-test");

        Assert.Equal(HttpStatusCode.OK, await page.GetAsync(browser));

        // A viewer gets 403 before the server reads the command.
        Assert.Equal(HttpStatusCode.BadRequest, (await page.PressAsync(browser, "/api/command", new { })).Code);
    }

    [Theory]
    [InlineData("removed", HttpStatusCode.Unauthorized)]
    [InlineData("password", HttpStatusCode.Unauthorized)]
    [InlineData("damaged", HttpStatusCode.Unauthorized)]
    [InlineData("right", HttpStatusCode.Forbidden)]
    public async Task A_change_counts_at_once_and_ends_open_streams(string change, HttpStatusCode code)
    {
        await using var page = await StartAsync();
        var anna = await page.BrowserAsync("Anna");
        await using var stream = await anna.GetStreamAsync(new Uri(page.Root, "/api/devices"), TestContext.Current.CancellationToken);

        page.SetPeople(
            Vera,
            change switch
            {
                "password" => LineOf("Anna", "act", "fan-on-the-roof"),
                "damaged" => "Anna:act",
                "right" => Anna.Replace(":act:", ":view:", StringComparison.Ordinal),
                _ => string.Empty,
            }
        );
        await page.PostAsync();

        Assert.Equal(code, (await page.PressAsync(anna, "/api/command", new { id = Press1, command = "test" })).Code);
        using var reader = new StreamReader(stream);
        using var bound = new CancellationTokenSource(Eventually.Limit);
        Assert.DoesNotContain("press-1", await reader.ReadToEndAsync(bound.Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wrong_names_and_passwords_get_one_answer_and_share_one_limit()
    {
        var clock = new FakeTimeProvider(TimeProvider.System.GetUtcNow());
        await using var page = await StartAsync(time: clock);
        var known = await page.BrowserAsync("Vera");
        var stranger = await page.BrowserAsync();
        for (var tries = 0; tries < PagePassword.MaxWrong; tries += 2)
        {
            var wrong = await page.LogInAsync(stranger, "Anna", "fan-on-the-roof");
            Assert.Equal(HttpStatusCode.Unauthorized, wrong.Code);
            Assert.Equal(wrong, await page.LogInAsync(stranger, "Bob", Password));
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, (await page.LogInAsync(stranger, "Anna", Password)).Code);
        Assert.Equal(HttpStatusCode.OK, await page.GetAsync(known));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(HttpStatusCode.NoContent, (await page.LogInAsync(stranger, "Anna", Password)).Code);
    }

    [Fact]
    public async Task A_viewer_who_logs_in_and_out_does_not_keep_the_key_of_the_browser()
    {
        await using var page = await StartAsync();
        var browser = await page.BrowserAsync();
        Assert.Equal(HttpStatusCode.OK, await page.GetAsync(browser, page.Server.Address.PathAndQuery));

        await page.LogInAsync(browser, "Vera", Password);
        Assert.Equal(HttpStatusCode.Forbidden, (await page.PressAsync(browser, "/api/command", new { })).Code);
        await page.PressAsync(browser, "/api/logout", new { });

        Assert.Equal(HttpStatusCode.Unauthorized, await page.GetAsync(browser));
    }

    [Fact]
    public void A_cookie_with_any_changed_byte_or_another_key_is_refused()
    {
        var protector = new CookieProtector(new byte[32]);
        var cookie = protector.Protect("Anna"u8.ToArray());

        Assert.Equal("Anna"u8.ToArray(), protector.Unprotect(cookie));
        Assert.ThrowsAny<CryptographicException>(() => protector.CreateProtector("other").Unprotect(cookie));
        Assert.All(Enumerable.Range(0, cookie.Length), at =>
        {
            byte[] changed = [.. cookie];
            changed[at] ^= 1;
            Assert.ThrowsAny<CryptographicException>(() => protector.Unprotect(changed));
            Assert.ThrowsAny<CryptographicException>(() => protector.Unprotect(cookie[..at]));
        });
    }
}
