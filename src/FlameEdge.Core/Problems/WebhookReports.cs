using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Problems;

/// <summary>The status of webhooks for the birth of an agent or a controller, where <c>doctor</c> reads it.</summary>
internal static class WebhookReports
{
    private const int LongestText = 250;

    /// <summary>A report for each webhook and for the heartbeat; null without any.</summary>
    public static IReadOnlyList<WebhookReport>? Of(Notifier notifier, WebhookStatus? heartbeat = null) =>
        notifier.Statuses().Append(heartbeat).OfType<WebhookStatus>().ToList() is { Count: > 0 } statuses ? [.. statuses.Select(Of)] : null;

    /// <summary>True if both have the same reports.</summary>
    public static bool AreSame(IReadOnlyList<WebhookReport>? one, IReadOnlyList<WebhookReport>? other) =>
        (one ?? []).SequenceEqual(other ?? []);

    private static WebhookReport Of(WebhookStatus status) =>
        new()
        {
            IsWell = status.IsWell,
            Text = RetainedForm.Cut(status.Text, LongestText) ?? string.Empty,
            Time = status.Time,
            Waiting = status.Waiting,
        };
}
