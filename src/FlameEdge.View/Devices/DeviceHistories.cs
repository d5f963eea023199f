using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Fetches a device's history from its agent and sends it to the page.</summary>
internal sealed class DeviceHistories(DeviceBoard board, FlameEdgeClient client, PageRequests requests, TimeProvider time)
{
    // An agent stores the windows of seven days, and hourly figures of 400.
    private static readonly TimeSpan s_windows = TimeSpan.FromDays(7);
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(400);

    // A large dataset keeps less than a week of windows. Hourly figures replace them if they begin this much earlier.
    private static readonly TimeSpan s_gap = TimeSpan.FromHours(12);

    /// <summary>Answers <c>/api/history?id=AGENT/DATASET/DEVICE&amp;hours=8</c>.</summary>
    /// <remarks><c>seconds</c> can replace <c>hours</c>. <c>until</c> sets the end of the period, in seconds since 1970.</remarks>
    public Task SendAsync(HttpContext context)
    {
        var query = context.Request.Query;
        var id = query["id"].ToString();
        var span = query.ContainsKey("seconds")
            ? TimeSpan.FromSeconds(NumberOf(query["seconds"]))
            : TimeSpan.FromHours(Math.Min(NumberOf(query["hours"]), s_longest.TotalHours + 1));
        DateTimeOffset? until = query.ContainsKey("until") ? DateTimeOffset.FromUnixTimeSeconds(NumberOf(query["until"])) : null;
        if (id.Length == 0 || span == TimeSpan.Zero || span > s_longest || until == DateTimeOffset.UnixEpoch)
        {
            return PageRequests.RefuseAsync(context);
        }

        return board.Find(id) switch
        {
            null => Refusal.SendAsync(context, StatusCodes.Status404NotFound, $"There is no device '{id}' any more."),
            { IsLost: true } device => Refusal.SendAsync(
                context,
                StatusCodes.Status502BadGateway,
                $"The agent '{device.Agent}' is lost, and only it has the history. Check that it runs and reaches the broker."
            ),
            { Id: LiveTopic.All } device when HasOthers(device) => Refusal.SendAsync(
                context,
                StatusCodes.Status400BadRequest,
                "Only single devices have a history. Choose one device."
            ),
            var device => requests.DoAsync(context, token => SendAsync(context, device, span, until, token)),
        };
    }

    // An invalid number counts as 0.
    private static long NumberOf(string? text) =>
        uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    // True if hourly figures from this time on could show more than the windows do.
    private static bool MayLack(List<LiveWindow> windows, DateTimeOffset from) =>
        windows is not [var first, ..] || first.Time - from > s_gap;

    private bool HasOthers(LiveDevice all) =>
        board.Devices.Any(other => other.Value is { Id: not LiveTopic.All } one && one.Agent == all.Agent && one.Dataset == all.Dataset);

    private async Task SendAsync(HttpContext context, LiveDevice device, TimeSpan span, DateTimeOffset? until, CancellationToken token)
    {
        var now = time.GetUtcNow();
        var reach = now - (until ?? now) + span;
        LiveWindow? common = null;
        var windows = await ReadAsync(isHourly: reach > s_windows);
        if (reach > s_gap && reach <= s_windows && MayLack(windows, now - reach))
        {
            var hours = await ReadAsync(isHourly: true);
            windows = hours is [var oldest, ..] && MayLack(windows, oldest.Time) ? hours : windows;
        }

        var to = until ?? time.GetUtcNow();
        context.Response.StatusCode = StatusCodes.Status200OK;
        var reply = HistoryReply.Of(windows, to - span, to, common);
        await context.Response.WriteAsJsonAsync(reply, DeviceJson.Default.HistoryReply, cancellationToken: token);

        ValueTask<List<LiveWindow>> ReadAsync(bool isHourly) =>
            client.ReadHistoryAsync(device, span, until, isBrief: false, isHourly, token, shared => common ??= shared).ToListAsync(token);
    }
}
