using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Live.Notifying;

/// <summary>Builds the links from notifications to the page. A link has only ASCII letters, and no key or password.</summary>
internal static class PageLink
{
    /// <summary>What an address must be, for error messages.</summary>
    public const string Wanted = "an address such as https://gw-1.plant.example, of at most 200 characters";

    private const int LongestAddress = 200;

    // This leaves most of a message of Discord or ntfy for its text.
    private const int LongestLink = 600;

    /// <summary>Reduces an address to its scheme, host, port and path.</summary>
    /// <param name="page">The result, which ends with a slash.</param>
    /// <param name="hadSecret">True if the text has a user, a password or a query, which holds the page's key.</param>
    public static bool TryParse(string text, [NotNullWhen(true)] out string? page, out bool hadSecret)
    {
        page = null;
        hadSecret = false;
        if (!WebhookAddress.TryParse(text, out var address) || HasMisplacedSecret(address) || HostOf(address) is not { } host)
        {
            return false;
        }

        var port = address.IsDefaultPort ? string.Empty : $":{address.Port}";
        var clean = $"{address.Scheme}://{host}{port}{address.AbsolutePath.TrimEnd('/')}/";
        hadSecret = address.UserInfo.Length > 0 || address.Query.Length > 0 || address.Fragment.Contains('?', StringComparison.Ordinal);
        page = clean.Length <= LongestAddress ? clean : null;
        return page is not null;
    }

    /// <summary>The link of a message: to the card of its device, to its job, to its agent, or to the first screen.</summary>
    /// <param name="page">A result of <see cref="TryParse"/>.</param>
    public static string Of(string page, Notification message)
    {
        var agent = Uri.EscapeDataString(message.Source.Agent);
        var link = message switch
        {
            { Source: { Dataset: { } dataset, Level: { } level } } =>
                $"{page}#incident={agent}/{Uri.EscapeDataString(dataset)}/{Uri.EscapeDataString(level)}",
            { State: Notification.Summary or Notification.Test } => page,
            { Source.Job: { } job } => $"{page}#job={Uri.EscapeDataString(job)}",
            _ => $"{page}#agents=all&open={agent}",
        };
        return link.Length <= LongestLink ? link : page;
    }

    // A slash in a password, or a key without its question mark, makes the secret a part of the host, the port or the path.
    private static bool HasMisplacedSecret(Uri address) =>
        $"{address.PathAndQuery}{address.Fragment}".Contains('@', StringComparison.Ordinal)
        || Uri.UnescapeDataString(address.AbsolutePath).Contains('=', StringComparison.Ordinal);

    private static string? HostOf(Uri address)
    {
        try
        {
            return address.HostNameType == UriHostNameType.IPv6 ? address.Host : address.IdnHost;
        }
        catch (UriFormatException)
        {
            return null;
        }
    }
}
