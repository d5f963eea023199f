using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Sends the small curves that the device list shows.</summary>
internal sealed class DeviceCurves(DeviceBoard board, FlameEdgeClient client, PageRequests requests, TimeProvider time)
{
    // If an hour has fewer windows than this, the sensor is slow and the curve covers a day instead.
    private const int FewestWindows = 10;
    private static readonly TimeSpan[] s_spans = [TimeSpan.FromHours(1), TimeSpan.FromDays(1)];
    private readonly FreshCurves _fresh = new(time);

    /// <summary>Answers <c>/api/curve?id=AGENT/DATASET/DEVICE</c>.</summary>
    public Task SendAsync(HttpContext context)
    {
        // An agent sends no values if its connection is metered, or its policy allows no history.
        var id = context.Request.Query["id"].ToString();
        if (board.Find(id) is not { IsLost: false, State.Values.Count: > 0 } device)
        {
            return Refusal.SendAsync(context, StatusCodes.Status404NotFound, $"There are no values of '{id}'.");
        }

        return _fresh.Find(id, device.State, () => ReadAsync(device)) is { } curve
            ? requests.DoAsync(context, token => SendAsync(context, curve.Value, token))
            : Refusal.SendAsync(
                context,
                StatusCodes.Status429TooManyRequests,
                "There are too many requests for curves. Try again in a moment."
            );
    }

    private static async Task SendAsync(HttpContext context, Task<HistoryReply> curve, CancellationToken cancellationToken)
    {
        var reply = await curve.WaitAsync(cancellationToken);
        context.Response.StatusCode = StatusCodes.Status200OK;
        await context.Response.WriteAsJsonAsync(reply, DeviceJson.Default.HistoryReply, cancellationToken: cancellationToken);
    }

    // Other pages share the result, so no single request may cancel it. The client's timeout limits the wait.
    private async Task<HistoryReply> ReadAsync(LiveDevice device)
    {
        List<LiveWindow> windows = [];
        foreach (var span in s_spans.TakeWhile(_ => windows.Count < FewestWindows))
        {
            windows = await client
                .ReadHistoryAsync(device, span, until: null, isBrief: true, isHourly: false, CancellationToken.None)
                .ToListAsync();
        }

        var now = time.GetUtcNow();
        return HistoryReply.Of(windows, windows is [var first, ..] ? first.Time : now, now);
    }
}
