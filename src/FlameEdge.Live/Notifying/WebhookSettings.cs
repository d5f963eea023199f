namespace FlameEdge.Live.Notifying;

/// <summary>The settings of one webhook.</summary>
/// <param name="UrlFile">File whose first line is the address.</param>
/// <param name="Format">One of <see cref="WebhookBody.Formats"/>; by default the address decides.</param>
internal sealed record WebhookSettings(string UrlFile, string? Format = null)
{
    /// <summary>The file as the configuration names it. A relative name stays the same when the folder moves.</summary>
    public string Name { get; init; } = UrlFile;

    /// <summary>The address, if it is not in a file. <see cref="UrlFile"/> is then only a name for messages.</summary>
    public GivenAddress? Given { get; init; }

    /// <summary>True if the webhook also gets the monitors' questions.</summary>
    public bool SendsQuestions { get; init; }

    /// <summary>The time after which a major alarm that is not acknowledged is sent again; null for never.</summary>
    public TimeSpan? RepeatAfter { get; init; }

    /// <summary>The page's address from <see cref="PageLink.TryParse"/>; null for messages without a link.</summary>
    public string? Page { get; init; }

    /// <summary>The format in use.</summary>
    public string FormatAt(Uri address) => Format ?? Webhook.FormatFor(address);

    /// <summary>True if a path is an address, which must not be shown in a message.</summary>
    public static bool IsAddress(string path) => path.Contains("://", StringComparison.Ordinal);
}
