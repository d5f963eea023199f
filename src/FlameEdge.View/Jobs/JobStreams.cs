using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Jobs;

/// <summary>Streams jobs to open pages: first all jobs, then those that have changed.</summary>
internal sealed class JobStreams(JobBoard board, StatusBeat beat, EventStreams streams)
{
    /// <summary>Serves one page until it is closed.</summary>
    public Task SendAsync(HttpContext context) => streams.ServeAsync(context, SendAsync);

    private async Task SendAsync(EventStream page, CancellationToken cancellationToken)
    {
        var copy = new PageCopy<FleetJob>();
        var version = -1L;
        await beat.RunAsync(page, SendChangesAsync, cancellationToken);

        async Task SendChangesAsync(CancellationToken token)
        {
            // Version 0 is the empty board, which may only mean that the jobs have not arrived yet.
            if (board.Version is var newest && newest != version && (newest > 0 || board.IsLoaded))
            {
                version = newest;
                await page.SendAsync(
                    "jobs",
                    [.. copy.Renew(board.Jobs).Select(static change => JobRow.Of(change.Item with { IsGone = change.IsGone }))],
                    JobJson.Default.IReadOnlyListJobRow,
                    token
                );
            }
        }
    }
}
