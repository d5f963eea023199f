using FlameEdge.Live;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Sends the small curves of the list. All pages share them, and together they ask agents at a limited pace.</summary>
internal sealed class DeviceCurves(DeviceBoard board, FlameEdgeClient client, PageRequests requests, TimeProvider time)
{
    /// <summary>Curves that agents are asked for within <see cref="Fresh"/>. A large screen shows fifty rows.</summary>
    public const int MostFresh = 100;

    /// <summary>How long a curve serves all pages.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(10);

    // A slow sensor has fewer windows in an hour.
    private const int FewestWindows = 10;
    private static readonly TimeSpan[] Spans = [TimeSpan.FromHours(1), TimeSpan.FromDays(1)];
    private readonly Lock _gate = new();
    private readonly List<Curve> _fresh = [];

    /// <summary>Answers <c>/api/curve?id=AGENT/DATASET/DEVICE</c>.</summary>
    public Task SendAsync(HttpContext context)
    {
        // An agent sends no values if its line is metered, if its owner allows no history, or if it is an older one.
        var id = context.Request.Query["id"].ToString();
        if (board.Find(id) is not { IsLost: false, State.Values.Count: > 0 } device)
        {
            return Refusal.SendAsync(context, StatusCodes.Status404NotFound, $"There are no values of '{id}'.");
        }

        return Find(id, device) is { } curve
            ? requests.DoAsync(context, token => SendAsync(context, curve, token))
            : Refusal.SendAsync(context, StatusCodes.Status429TooManyRequests, "Too many curves are asked for. Try again in a moment.");
    }

    private static async Task SendAsync(HttpContext context, Curve curve, CancellationToken cancellationToken)
    {
        var reply = await curve.Reply.Value.WaitAsync(cancellationToken);
        context.Response.StatusCode = StatusCodes.Status200OK;
        await context.Response.WriteAsJsonAsync(reply, DeviceJson.Default.HistoryReply, cancellationToken: cancellationToken);
    }

    // A new alarm or question needs a new curve, which shows its cause.
    private Curve? Find(string id, LiveDevice device)
    {
        lock (_gate)
        {
            _fresh.RemoveAll(curve => time.GetElapsedTime(curve.Asked) >= Fresh);
            var known = _fresh.FindLast(curve => curve.Id == id);
            if (_fresh.Count >= MostFresh || (known?.State.Alarm == device.State.Alarm && known.State.Question == device.State.Question))
            {
                return known;
            }

            _fresh.Add(new(id, device.State, time.GetTimestamp(), new(() => ReadAsync(device))));
            return _fresh[^1];
        }
    }

    // It serves other pages too, so no request cancels it. The client limits the wait.
    private async Task<HistoryReply> ReadAsync(LiveDevice device)
    {
        List<LiveWindow> windows = [];
        foreach (var span in Spans.TakeWhile(_ => windows.Count < FewestWindows))
        {
            windows = await client.ReadHistoryAsync(device, span, until: null, isBrief: true, CancellationToken.None).ToListAsync();
        }

        var now = time.GetUtcNow();
        return HistoryReply.Of(windows, windows is [var first, ..] ? first.Time : now, now);
    }

    private sealed record Curve(string Id, LiveState State, long Asked, Lazy<Task<HistoryReply>> Reply);
}
