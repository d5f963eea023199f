using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Serving;

/// <summary>What a browser must know: the random key of the printed address, which becomes a cookie.</summary>
internal sealed class PageKey
{
    private const int Bytes = 16;

    /// <summary>The key, in letters and digits.</summary>
    public string Text { get; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes));

    /// <summary>True if a request's address has it.</summary>
    public bool IsIn(IQueryCollection query) => IsKey(query["key"]);

    /// <summary>True if a request's cookie has it.</summary>
    public bool IsIn(HttpRequest request) => IsKey(request.Cookies[CookieOf(request)]);

    /// <summary>Gives the browser the cookie.</summary>
    public void Give(HttpContext context) =>
        context.Response.Cookies.Append(
            CookieOf(context.Request),
            Text,
            new()
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Strict,
                Secure = context.Request.IsHttps,
                Path = "/",
            }
        );

    // Pages on other ports of this machine get the same cookies, so each has a name of its own.
    private static string CookieOf(HttpRequest request) => $"flame-edge-{request.HttpContext.Connection.LocalPort}";

    private bool IsKey(string? text) =>
        text is not null && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(text), Encoding.UTF8.GetBytes(Text));
}
