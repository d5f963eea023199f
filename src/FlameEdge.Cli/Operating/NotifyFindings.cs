using System.Globalization;
using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about the last attempt of each webhook.</summary>
internal static class NotifyFindings
{
    /// <summary>A line for each webhook of an agent or a controller.</summary>
    public static IEnumerable<Finding> Of(string sender, IReadOnlyList<WebhookReport>? webhooks) =>
        from webhook in (webhooks ?? []).OfType<WebhookReport>()
        select new Finding(webhook.IsWell, $"notifications of {sender}", TextOf(webhook), webhook.IsWell ? ExitCode.Ok : ExitCode.BadState);

    private static string TextOf(WebhookReport webhook)
    {
        var attempt = webhook.Time is { } time
            ? string.Create(CultureInfo.InvariantCulture, $"last attempt at {time.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC: ")
            : string.Empty;
        var waiting = webhook.Waiting switch
        {
            <= 0 => string.Empty,
            1 => "; 1 message waits",
            var count => string.Create(CultureInfo.InvariantCulture, $"; {count} messages wait"),
        };
        return $"{attempt}{PlainText.Of(webhook.Text)}{waiting}";
    }
}
