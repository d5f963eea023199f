using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Agents;

/// <summary>Streams agents to open pages: first all agents, then those that have changed.</summary>
internal sealed class AgentStreams(AgentBoard board, StatusBeat beat, EventStreams streams)
{
    /// <summary>Serves one page until it is closed.</summary>
    public Task SendAsync(HttpContext context) => streams.ServeAsync(context, SendAsync);

    private async Task SendAsync(EventStream page, CancellationToken cancellationToken)
    {
        var copy = new PageCopy<AgentNotices>();
        var version = -1L;
        await beat.RunAsync(page, SendChangesAsync, cancellationToken);

        async Task SendChangesAsync(CancellationToken token)
        {
            if (board.Version is var newest && newest != version)
            {
                version = newest;
                AgentRow[] rows = [.. copy.Renew(board.Agents).Select(static change => AgentRow.Of(change.Item, change.IsGone))];
                await page.SendAsync("agents", rows, AgentJson.Default.IReadOnlyListAgentRow, token);
            }
        }
    }
}
