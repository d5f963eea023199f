using FlameEdge.Diagnostics;
using FlameEdge.Live.Fields;

namespace FlameEdge.Cli.Watching.Fields;

/// <summary>Answers the page's requests about fields.</summary>
internal sealed class FieldReplies(WatchFolder folder, WatchScreen screen, TimeProvider time)
{
    /// <summary>The search; null while there is none.</summary>
    public FoundSensors? Search { get; set; }

    /// <summary>Runs until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var exchange = new FieldExchange(folder.Root, time);
        using var timer = new PeriodicTimer(FieldExchange.Interval, time);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            try
            {
                exchange.Answer(ReplyTo);
            }
            catch (StateException error)
            {
                screen.Warn($"the dashboard gets no list of fields: {error.Message}");
            }
        }
    }

    private FieldReply ReplyTo(FieldRequest request)
    {
        try
        {
            return Search is { } search
                ? new(request.Id, search.Correct(request), null)
                : new(request.Id, null, "this gateway does not search for sensors; start watch with --again");
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // No request of the page may stop the agent.
            return new(request.Id, null, error.Message);
        }
    }
}
