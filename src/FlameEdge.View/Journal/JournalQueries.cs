using System.Globalization;
using FlameEdge.Client.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.Topology;
using FlameEdge.View.Devices;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Journal;

/// <summary>Fetches journals from the agents and sends them to the page.</summary>
internal sealed class JournalQueries(
    DeviceBoard board,
    ClassBoard classes,
    FlameEdgeClient client,
    PageRequests requests,
    TimeProvider time
)
{
    // An agent that does not answer must leave time for the others within the limit of a request.
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(6);

    /// <summary>Answers <c>/api/journal?hours=168</c> for all agents. <c>id=AGENT/DATASET/DEVICE</c> limits it to one device.</summary>
    public Task SendAsync(HttpContext context)
    {
        var query = context.Request.Query;
        if (
            !ushort.TryParse(query["hours"], CultureInfo.InvariantCulture, out var hours)
            || hours == 0
            || hours > JournalArchive.Kept.TotalHours
        )
        {
            return PageRequests.RefuseAsync(context);
        }

        var id = query["id"].ToString();
        var device = board.Find(id);
        if (id.Length > 0 && device is null)
        {
            return Refusal.SendAsync(
                context,
                StatusCodes.Status404NotFound,
                $"There is no device '{id}' any more. The journal of all devices has its entries."
            );
        }

        return requests.DoAsync(context, async token =>
        {
            var journal = new FleetJournal((await client.OpenSessionAsync(token)).Live, s_timeout, time);
            var sources = device is null ? AllAgents() : [(device.Key, device.IsLost)];
            var reply = JournalReply.Of(await journal.ReadAsync(sources, TimeSpan.FromHours(hours), JournalReply.MaxEntries, token));
            context.Response.StatusCode = StatusCodes.Status200OK;
            await context.Response.WriteAsJsonAsync(reply, JournalReplyJson.Default.JournalReply, cancellationToken: token);
        });
    }

    private List<(DeviceId, bool)> AllAgents() =>
        [
            .. board
                .Devices.Select(static device => (device.Value.Agent, device.Value.IsLost))
                .Concat(classes.Rows.Where(static row => SafeName.IsSafe(row.Agent)).Select(static row => (row.Agent, IsLost: false)))
                .DistinctBy(static one => one.Agent, StringComparer.Ordinal)
                .Select(static one => (FleetJournal.Of(one.Agent), one.IsLost)),
        ];
}
