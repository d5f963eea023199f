namespace FlameEdge.Live.Notifying;

/// <summary>Sends one message at a time with a POST. It reads the address again for each attempt.</summary>
/// <param name="settings">The file with the address, and the format.</param>
internal sealed class Webhook(WebhookSettings settings, TimeProvider time)
{
    private static readonly string[] s_teamsDomains = [".api.powerplatform.com", ".logic.azure.com", ".webhook.office.com"];

    /// <summary>The format of an address whose settings name none.</summary>
    public static string FormatFor(Uri address) =>
        address.Host switch
        {
            var host when host.StartsWith("ntfy", StringComparison.Ordinal) => WebhookBody.Ntfy,
            var host when host.StartsWith("gotify", StringComparison.Ordinal) => WebhookBody.Gotify,
            "discord.com" or "ptb.discord.com" or "canary.discord.com" or "discordapp.com" => WebhookBody.Discord,
            "hooks.slack.com" => WebhookBody.Slack,
            var host when Array.Exists(s_teamsDomains, domain => host.EndsWith(domain, StringComparison.Ordinal)) => WebhookBody.Teams,
            _ => WebhookBody.Json,
        };

    /// <summary>Sends a test message in the name of an agent, with one attempt.</summary>
    public Task<WebhookOutcome> TestAsync(string agent, CancellationToken cancellationToken) =>
        SendAsync(Notification.TestOf(agent, time.GetUtcNow()), cancellationToken);

    /// <summary>Makes one attempt. It throws only if it is cancelled.</summary>
    public Task<WebhookOutcome> SendAsync(Notification message, CancellationToken cancellationToken)
    {
        var attempt = new HttpAttempt(settings.UrlFile, settings.Given, time)
        {
            IsTeams = address => settings.FormatAt(address) == WebhookBody.Teams,
            Advice = "check the address and the format",
        };
        return attempt.RunAsync(address => RequestOf(message, address), cancellationToken);
    }

    // Without this parameter, Discord confirms a message before it has saved it.
    private static Uri Waiting(Uri address)
    {
        var others = address
            .Query.TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(static pair => pair.Split('=')[0] != "wait");
        return new UriBuilder(address) { Query = string.Join('&', others.Append("wait=true")) }.Uri;
    }

    private HttpRequestMessage RequestOf(Notification message, Uri address)
    {
        var format = settings.FormatAt(address);
        var target = format == WebhookBody.Discord ? Waiting(address) : address;
        var link = settings.Page is { } page ? PageLink.Of(page, message) : null;
        var request = new HttpRequestMessage(HttpMethod.Post, target) { Content = WebhookBody.Of(format, message, time.GetUtcNow(), link) };
        if (format == WebhookBody.Ntfy)
        {
            PushFormats.AddNtfyHeaders(request.Headers, message, address, link);
        }

        return request;
    }
}
