using System.Threading.Channels;
using FlameEdge;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using Microsoft.EntityFrameworkCore;

namespace PressService;

/// <summary>Runs the job whenever the log has entries that no run has seen.</summary>
internal sealed partial class Learner(FlameEdgeClient fleet, IServiceScopeFactory scopes, ILogger<Learner> logger) : BackgroundService
{
    public const string Job = "presses";

    // The agent in this service has the dataset press-log. Agents elsewhere that have it would learn too.
    private const string Text = $$"""
        job: {{Job}}
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: logs, onBoard: press-log, holdOut: 20% }]
        model: { kind: trees }
        """;

    private static readonly TimeSpan s_retryPause = TimeSpan.FromSeconds(5);

    // Entries that come during a run cause one further run, however many they are.
    private readonly Channel<bool> _news = Channel.CreateBounded<bool>(1);

    public void NoteNewRows() => _news.Writer.TryWrite(true);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await LearnNewRowsAsync(stoppingToken);
            await _news.Reader.ReadAsync(stoppingToken);
        }
    }

    private async Task LearnNewRowsAsync(CancellationToken token)
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<PlantDb>();
        var newest = await db.Log.MaxAsync(entry => (long?)entry.Id, token) ?? 0;
        if (newest <= (await db.Runs.MaxAsync(run => (long?)run.NewestEntry, token) ?? 0))
        {
            return;
        }

        await SubmitAsync(token);
        var end = await fleet.WatchJobAsync(Job, token).LastOrDefaultAsync(token);
        if (end is { State: JobPhase.Completed })
        {
            LogLearned(end.Accuracy, end.EvaluationRows, end.Reason);
            db.Runs.Add(new(0, newest));
            await db.SaveChangesAsync(token);
        }
        else
        {
            LogFailed(end?.State, end?.Reason);
        }
    }

    // An outside broker may be away, and the controller may still be starting.
    private async Task SubmitAsync(CancellationToken token)
    {
        while (true)
        {
            try
            {
                await fleet.SubmitTextAsync(Text, cancellationToken: token);
                return;
            }
            catch (FlameEdgeException error)
            {
                LogRetry(error.Message);
                await Task.Delay(s_retryPause, TimeProvider.System, token);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The new model is right on {Accuracy:P1} of {Rows} rows it did not learn. {Doubts}"
    )]
    private partial void LogLearned(double? accuracy, int? rows, string? doubts);

    [LoggerMessage(Level = LogLevel.Error, Message = "The job has ended as {State}: {Reason}. New entries start it again.")]
    private partial void LogFailed(JobPhase? state, string? reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The job has not started: {Why}. Trying again.")]
    private partial void LogRetry(string why);
}
