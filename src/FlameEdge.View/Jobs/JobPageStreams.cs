using FlameEdge.Topology;
using FlameEdge.View.Serving;
using FlameEdge.Waiting;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Jobs;

/// <summary>Sends one job to the pages that show it.</summary>
internal sealed class JobPageStreams(JobBoard board, FlameEdgeClient client, StatusBeat beat, EventStreams streams, TimeProvider time)
{
    /// <summary>Serves one page until it is closed. The query names the job.</summary>
    public Task SendAsync(HttpContext context) =>
        context.Request.Query["name"].ToString() is { Length: > 0 } name && SafeName.IsSafe(name)
            ? streams.ServeAsync(context, (page, token) => SendAsync(name, page, token))
            : PageRequests.RefuseAsync(context);

    private Task SendAsync(string name, EventStream page, CancellationToken cancellationToken)
    {
        var reading = new JobPage(name, client, board, time);
        var sending = new JobSending(name, page, board, reading);
        return TaskGroup.RunAsync(cancellationToken, reading.RunAsync, token => beat.RunAsync(page, sending.SendAsync, token));
    }
}
