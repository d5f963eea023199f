using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace FlameEdge.View.Serving;

/// <summary>Rejects requests that do not come from the page, and adds security headers to every response.</summary>
internal sealed class RequestGuard(PageProxy proxy)
{
    private static readonly (string Name, StringValues Value)[] s_headers =
    [
        (
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
                + "img-src 'self' blob:; form-action 'none'; frame-ancestors 'none'; base-uri 'none'"
        ),
        ("X-Content-Type-Options", "nosniff"),
        ("Referrer-Policy", "same-origin"),
        ("Cross-Origin-Opener-Policy", "same-origin"),
        ("Cross-Origin-Resource-Policy", "same-origin"),
        ("Cache-Control", "no-store"),
    ];

    /// <summary>Answers a request itself, or passes it on.</summary>
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        var response = context.Response;
        foreach (var (name, value) in s_headers)
        {
            response.Headers[name] = value;
        }

        // Behind the proxy, a page with the same name and without TLS is another site.
        var isDirect = request.IsHttps || PageProxy.IsThisMachine(request.Host.Host);
        var origin = isDirect ? $"{request.Scheme}://{request.Host}" : null;
        request.IsHttps |= proxy.IsSecure(request);

        // Prevents DNS rebinding, in which another site points its own name at 127.0.0.1 to count as the same site. With TLS, that site
        // lacks a matching certificate.
        if (!isDirect && !request.IsHttps)
        {
            return Refusal.SendAsync(
                context,
                StatusCodes.Status404NotFound,
                "This dashboard does not answer at this address. Behind a proxy, start it with --page-url and the proxy's https address."
            );
        }

        return (HttpMethods.IsGet(request.Method) ? MayRead(request) : IsFromPage(request, origin))
            ? next(context)
            : Refusal.SendAsync(context, StatusCodes.Status403Forbidden, "Only the dashboard can do this. Open it again and try there.");
    }

    // Browsers send the cookies with a link from another site, so that a notification can open the page. Only the page is opened so.
    private static bool MayRead(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] != "cross-site" || !request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase);

    // The cookie is not enough, because browsers also send it for pages on other ports of this host.
    private bool IsFromPage(HttpRequest request, string? origin) =>
        request.Headers["X-FlameEdge"] == "1"
        && (proxy.IsOrigin(request) || origin?.Equals(request.Headers.Origin, StringComparison.OrdinalIgnoreCase) == true);
}
