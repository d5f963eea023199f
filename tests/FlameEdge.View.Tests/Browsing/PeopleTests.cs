using FlameEdge.View.Tests.People;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>Logins, and links from notifications, in a real browser.</summary>
[Trait("group", "all")]
public class PeopleTests(Chromium chromium)
{
    private const string Link = "#incident=line-1/presses/press-2";
    private const string IsAtCard = $"document.querySelector('.card').dataset.id.endsWith('press-2') && location.hash === '{Link}'";
    private const string Controls =
        "[...document.querySelectorAll('main :is(button, input:not([type=search]), select)')].filter(one => one.checkVisibility()).length";

    [Fact]
    public async Task A_link_ends_at_its_card_after_the_login_and_a_viewer_sees_no_controls()
    {
        await using var page = await StartAsync(hasPassword: false);
        await using var site = await ForeignSite.StartAsync();
        await using var tab = await chromium.OpenAsync(Elsewhere(site), width: 390);

        await FollowAsync(tab, page);
        await LogInAsync(tab, "Vera");
        await tab.UntilAsync(IsAtCard);
        await tab.PressAsync("More");
        await tab.UntilAsync("document.querySelector('.card .commands a').checkVisibility()");
        Assert.Equal(("Vera", "0"), (await tab.TextAsync("#person bdi"), await tab.ReadAsync(Controls)));

        await tab.GoToAsync(Elsewhere(site));
        await FollowAsync(tab, page);
        await tab.UntilAsync(IsAtCard);

        await tab.PressAsync("Log out");
        await LogInAsync(tab, "Anna");
        await tab.UntilAsync($"{IsAtCard} && {Controls} > 0");
        page.SetPeople(LoginPage.Vera);
        await tab.UntilAsync($"document.querySelector('.login') !== null && location.hash === '{Link}'");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_link_ends_at_its_card_with_the_key_or_the_password(bool hasPassword)
    {
        await using var page = await StartAsync(hasPassword);
        await using var site = await ForeignSite.StartAsync();
        await using var tab = await chromium.OpenAsync(Elsewhere(site));
        if (hasPassword)
        {
            await tab.Page.AuthenticateAsync(new() { Username = "any", Password = LoginPage.Password });
            await FollowAsync(tab, page);
            await tab.PressAsync("Use the dashboard's password instead");
        }
        else
        {
            await tab.GoToAsync(new($"{page.Server.Address}{Link}"));
        }

        await tab.UntilAsync(IsAtCard);
        await tab.GoToAsync(Elsewhere(site));
        await FollowAsync(tab, page);
        await tab.UntilAsync(IsAtCard);
    }

    /// <summary>Fills in the form, once it is there.</summary>
    internal static async Task LogInAsync(Tab tab, string name)
    {
        await tab.UntilAsync("document.querySelector('.login') !== null && document.readyState === 'complete'");
        await tab.Page.TypeAsync("#name", name);
        await tab.Page.TypeAsync("#password", LoginPage.Password);
        await tab.PressAsync("Log in");
        await tab.UntilTextAsync("#person bdi", name);
    }

    // A browser counts localhost and 127.0.0.1 as two sites.
    private static Uri Elsewhere(ForeignSite site) => new UriBuilder(site.Address) { Host = "localhost" }.Uri;

    private static Task FollowAsync(Tab tab, LoginPage page) =>
        Task.WhenAll(tab.Page.WaitForNavigationAsync(), tab.ReadAsync($"location.href = '{page.Root}{Link}'"));

    private static async Task<LoginPage> StartAsync(bool hasPassword)
    {
        var page = await LoginPage.StartAsync(hasPassword);
        await page.PostAsync();
        await page.PostAsync(id: "press-2");
        return page;
    }
}
