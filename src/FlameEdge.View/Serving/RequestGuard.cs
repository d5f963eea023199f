using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace FlameEdge.View.Serving;

/// <summary>Rejects requests that do not come from the page, and adds security headers to every response.</summary>
/// <param name="key">The key that a browser stores as a cookie. Without a password, the printed address contains it.</param>
/// <param name="password">The page's password; null for none.</param>
internal sealed class RequestGuard(PageKey key, PagePassword? password)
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

        if (!request.IsHttps && !IsThisMachine(request.Host.Host))
        {
            response.StatusCode = StatusCodes.Status404NotFound;
            return Task.CompletedTask;
        }

        if (password is null && HttpMethods.IsGet(request.Method) && request.Path == "/" && key.IsIn(request.Query))
        {
            key.Give(context);
            response.Redirect("/");
            return Task.CompletedTask;
        }

        if (!key.IsIn(request) && !IsLetIn(context, out var refusal))
        {
            return refusal;
        }

        return HttpMethods.IsGet(request.Method) || IsFromPage(request)
            ? next(context)
            : Refusal.SendAsync(context, StatusCodes.Status403Forbidden, "Only the page itself can do this. Open it again and try there.");
    }

    private bool IsLetIn(HttpContext context, out Task refusal)
    {
        refusal = Task.CompletedTask;
        var isBlocked = false;
        if (password?.IsIn(context.Request, out isBlocked) == true)
        {
            key.Give(context);
            return true;
        }

        var response = context.Response;
        response.ContentType = "text/plain; charset=utf-8";
        if (isBlocked)
        {
            response.StatusCode = StatusCodes.Status429TooManyRequests;
            refusal = response.WriteAsync("There were too many wrong passwords. Try again in a minute.\n", context.RequestAborted);
            return false;
        }

        response.StatusCode = StatusCodes.Status401Unauthorized;
        response.Headers.WWWAuthenticate = password is null ? StringValues.Empty : "Basic realm=\"FlameEdge\", charset=\"UTF-8\"";
        refusal = response.WriteAsync(
            password is null
                ? "Open the address that 'flame-edge view' has printed. It holds the key to this page.\n"
                : "This page needs its password. The user name can be any.\n",
            context.RequestAborted
        );
        return false;
    }

    // Prevents DNS rebinding, in which another site points its own name at 127.0.0.1 to count as the same site. With TLS, that site lacks a
    // matching certificate.
    private static bool IsThisMachine(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));

    // The cookie is not enough, because browsers also send it for pages on other ports of this host.
    private static bool IsFromPage(HttpRequest request) =>
        request.Headers["X-FlameEdge"] == "1"
        && string.Equals(request.Headers.Origin, $"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase);
}
