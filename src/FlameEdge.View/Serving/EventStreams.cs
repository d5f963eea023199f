using FlameEdge.View.People;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Serving;

/// <summary>Serves one kind of server-sent event stream to open pages. A page has at most one stream of each kind.</summary>
/// <param name="lifetime">Ends all streams with the program.</param>
internal sealed class EventStreams(IHostApplicationLifetime lifetime)
{
    /// <summary>The maximum number of pages that can be open at once.</summary>
    public const int MaxPages = 16;

    private int _open;

    /// <summary>Serves one page until it is closed.</summary>
    /// <param name="context">The page's request.</param>
    /// <param name="sendAsync">Sends events until it is cancelled.</param>
    public async Task ServeAsync(HttpContext context, Func<EventStream, CancellationToken, Task> sendAsync)
    {
        if (Interlocked.Increment(ref _open) > MaxPages)
        {
            Interlocked.Decrement(ref _open);
            await Refusal.SendAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                $"The dashboard is open in {MaxPages} tabs already. Close one of them."
            );
            return;
        }

        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, lifetime.ApplicationStopping);
        try
        {
            context.Response.ContentType = "text/event-stream";

            // Otherwise nginx holds the events back.
            context.Response.Headers["X-Accel-Buffering"] = "no";
            await sendAsync(new(context.Response.Body, context.Features.GetRequiredFeature<Visitor>(), ending), ending.Token);
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested)
        {
            // The page was closed, its login has changed, or the program ends.
        }
        finally
        {
            Interlocked.Decrement(ref _open);
        }
    }
}
