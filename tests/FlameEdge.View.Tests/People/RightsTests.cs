using System.Net;
using Microsoft.AspNetCore.Routing;

namespace FlameEdge.View.Tests.People;

/// <summary>Who can use which route.</summary>
[Trait("group", "broker")]
public class RightsTests
{
    // A new route must be added here, with the least right that it needs.
    private static readonly string[] s_rights =
    [
        "nobody GET /login",
        "nobody GET /api/login",
        "nobody POST /api/login",
        "nobody POST /api/logout",
        "nobody GET /people/login.js",
        "nobody GET /people/people.css",
        "nobody GET /app.css",
        "nobody GET /icon.svg",
        "view GET /{**path}",
        "view GET /api/devices",
        "view GET /api/history",
        "view GET /api/spectrum",
        "view GET /api/journal",
        "view GET /api/curve",
        "view GET /api/agents",
        "view POST /api/fields",
        "view GET /api/jobs",
        "view GET /api/job",
        "view GET /api/job/model",
        "act POST /api/answer",
        "act POST /api/command",
        "act POST /api/label",
        "act POST /api/job/control",
        "act POST /api/job/submit",
        "act POST /api/job/learn",
    ];

    [Fact]
    public async Task Every_route_is_tried_as_nobody_as_a_viewer_and_as_an_operator()
    {
        await using var page = await LoginPage.StartAsync();
        List<string> found = [];
        foreach (var route in page.Server.Routes)
        {
            var method = Assert.Single(route.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? []);
            var path = $"{route.RoutePattern.RawText}";
            var right = (await TryAsync(null), await TryAsync("Vera"), await TryAsync("Anna")) switch
            {
                (null, null, null) => "nobody",
                (HttpStatusCode.Unauthorized, null, null) => "view",
                (HttpStatusCode.Unauthorized, HttpStatusCode.Forbidden, null) => "act",
                var other => $"{other}",
            };
            found.Add($"{right} {method} {path}");

            // Returns null if the request has reached its route.
            async Task<HttpStatusCode?> TryAsync(string? name)
            {
                var browser = await page.BrowserAsync(name);
                object body = path == "/api/login" ? new { name = "Anna", password = LoginPage.Password } : new { };
                var code =
                    method == "GET"
                        ? await page.GetAsync(browser, path.Replace("{**path}", "app.js", StringComparison.Ordinal))
                        : (await page.PressAsync(browser, path, body)).Code;
                Assert.NotEqual(HttpStatusCode.InternalServerError, code);
                return code is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden ? code : null;
            }
        }

        Assert.Equal(s_rights.Order(StringComparer.Ordinal), found.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_viewer_can_neither_change_a_field_nor_use_a_route_without_a_stated_right()
    {
        await using var page = await LoginPage.StartAsync();
        var vera = await page.BrowserAsync("Vera");
        var change = new { dataset = "presses", field = "oil" };

        Assert.Equal(HttpStatusCode.Forbidden, (await page.PressAsync(vera, "/api/fields", change)).Code);
        Assert.Equal(HttpStatusCode.Forbidden, (await page.PressAsync(vera, "/api/fields", new { field = "oil" })).Code);
        Assert.Equal(HttpStatusCode.Forbidden, (await page.PressAsync(vera, "/api/later", change)).Code);
        Assert.NotEqual(HttpStatusCode.Forbidden, (await page.PressAsync(await page.BrowserAsync("Anna"), "/api/fields", change)).Code);
    }

    [Fact]
    public async Task A_link_from_another_site_opens_the_page_but_none_of_its_data()
    {
        await using var page = await LoginPage.StartAsync();
        var anna = await page.BrowserAsync("Anna");
        anna.DefaultRequestHeaders.Add("Sec-Fetch-Site", "cross-site");

        Assert.Equal(HttpStatusCode.OK, await page.GetAsync(anna));
        Assert.Equal(HttpStatusCode.Forbidden, await page.GetAsync(anna, "/API/devices"));
    }
}
