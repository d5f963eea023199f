using System.Net;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Serving;

/// <summary>Recognises requests that come through a reverse proxy.</summary>
/// <param name="address">The value of <c>--page-url</c>; null for none.</param>
internal sealed class PageProxy(Uri? address)
{
    private static readonly string[] s_headers = ["Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP"];

    // Passwords cross the network, so the proxy must have TLS.
    private readonly string? _origin =
        address?.Scheme == Uri.UriSchemeHttps ? address.GetComponents(UriComponents.SchemeAndServer, UriFormat.UriEscaped) : null;

    /// <summary>True for <c>localhost</c> and the addresses of the loopback.</summary>
    public static bool IsThisMachine(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase) || (IPAddress.TryParse(host, out var ip) && IPAddress.IsLoopback(ip));

    /// <summary>True if a request has a forwarding header or the proxy's host. Its browser may be on any machine.</summary>
    public bool IsForwarded(HttpRequest request) =>
        Array.Exists(s_headers, request.Headers.ContainsKey) || (HasHost(request) && !IsThisMachine(request.Host.Host));

    /// <summary>True if a request comes from a page at the proxy's address.</summary>
    public bool IsOrigin(HttpRequest request) =>
        _origin is not null && string.Equals(request.Headers.Origin, _origin, StringComparison.OrdinalIgnoreCase);

    /// <summary>True if a proxy on this machine has got the request through TLS, at the page's address.</summary>
    public bool IsSecure(HttpRequest request) =>
        _origin is not null
        && request.HttpContext.Connection.RemoteIpAddress is { } peer
        && IPAddress.IsLoopback(peer)
        && request.Headers["X-Forwarded-Proto"] != Uri.UriSchemeHttp
        && (IsThisMachine(request.Host.Host) ? IsForwarded(request) || IsOrigin(request) : HasHost(request));

    private bool HasHost(HttpRequest request) => request.Host.Host.Equals(address?.Host, StringComparison.OrdinalIgnoreCase);
}
