using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Serving;

/// <summary>The random key that gives a browser access. It is part of the printed address and then becomes a cookie.</summary>
internal sealed class PageKey
{
    private const int Bytes = 16;

    /// <summary>The key, in letters and digits.</summary>
    public string Text { get; } = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(Bytes));

    /// <summary>True if a request's query has the key.</summary>
    public bool IsIn(IQueryCollection query) => IsKey(query["key"]);

    /// <summary>True if a request's cookie has the key.</summary>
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

    // Browsers share cookies between the ports of a host, so the name includes the port.
    private static string CookieOf(HttpRequest request) => $"flame-edge-{request.HttpContext.Connection.LocalPort}";

    private bool IsKey(string? text) =>
        text is not null && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(text), Encoding.UTF8.GetBytes(Text));
}
