using System.Net;
using static FlameEdge.View.Tests.People.LoginPage;

namespace FlameEdge.View.Tests.People;

/// <summary>Requests as a reverse proxy on this machine sends them.</summary>
[Trait("group", "broker")]
public class ProxyTests
{
    private const string Plant = "https://plant.example";

    [Theory]
    [InlineData(Plant, "plant.example", Plant, "https", HttpStatusCode.NoContent)]
    [InlineData(Plant, null, Plant, null, HttpStatusCode.NoContent)]
    [InlineData(Plant, "other.example", "https://other.example", "https", HttpStatusCode.NotFound)]
    [InlineData(Plant, "plant.example", Plant, "http", HttpStatusCode.NotFound)]
    [InlineData(Plant, "plant.example", "http://plant.example", "https", HttpStatusCode.Forbidden)]
    [InlineData("http://plant.example", "plant.example", "http://plant.example", null, HttpStatusCode.NotFound)]
    [InlineData(null, "plant.example", Plant, "https", HttpStatusCode.NotFound)]
    public async Task Only_the_address_of_the_page_gets_a_login_and_its_cookie_is_secure(
        string? url,
        string? host,
        string origin,
        string? scheme,
        HttpStatusCode code
    )
    {
        await using var page = await StartAsync(url: url);
        using var request = OpenPage.Press(origin, "/api/login", new { name = "Anna", password = Password });
        request.Headers.Host = host;
        request.Headers.Add("X-Forwarded-Proto", scheme is null ? [] : new[] { scheme });

        using var reply = await (await page.BrowserAsync()).SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(code, reply.StatusCode);
        Assert.Equal(
            code == HttpStatusCode.NoContent,
            reply.Headers.TryGetValues("Set-Cookie", out var cookies) && cookies.Last().Contains("; secure", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("Host", "localhost:9999", HttpStatusCode.OK)]
    [InlineData("Host", "plant.example", HttpStatusCode.Unauthorized)]
    [InlineData("Forwarded", "for=192.0.2.1", HttpStatusCode.Unauthorized)]
    [InlineData("X-Forwarded-For", "127.0.0.1", HttpStatusCode.Unauthorized)]
    [InlineData("X-Forwarded-Host", "localhost", HttpStatusCode.Unauthorized)]
    [InlineData("X-Forwarded-Proto", "https", HttpStatusCode.Unauthorized)]
    [InlineData("X-Real-IP", "192.0.2.1", HttpStatusCode.Unauthorized)]
    public async Task The_key_works_through_a_tunnel_but_not_through_a_proxy(string header, string value, HttpStatusCode code)
    {
        await using var page = await StartAsync(url: Plant);
        using var handler = new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false };
        using var browser = new HttpClient(handler);
        var query = page.Server.Address.Query;
        browser.DefaultRequestHeaders.Add(header, value);
        Assert.Equal(code == HttpStatusCode.OK ? HttpStatusCode.Found : code, await page.GetAsync(browser, $"/{query}"));

        browser.DefaultRequestHeaders.Add("Cookie", $"flame-edge-{page.Root.Port}={query["?key=".Length..]}");

        Assert.Equal(code, await page.GetAsync(browser));
    }
}
