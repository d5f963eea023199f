using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Training;

/// <summary>Runs a trainer's computations, one at a time, and measures how long they have waited for a core.</summary>
internal sealed class TrainerCores(RoleContext context)
{
    private TimeSpan _waited;
    private TimeSpan _computed;

    /// <summary>Runs <paramref name="work"/> when the trainer's threads are free.</summary>
    public Task<T> RunAsync<T>(Func<T> work, CancellationToken cancellationToken)
    {
        var queued = context.Time.GetTimestamp();
        return context.Compute.RunAsync(
            context.Training.Threads,
            () =>
            {
                var began = context.Time.GetTimestamp();
                context.Queue?.NoteStart();
                var result = work();
                _waited += context.Time.GetElapsedTime(queued, began);
                _computed += context.Time.GetElapsedTime(began);
                return result;
            },
            cancellationToken
        );
    }

    /// <summary>Forgets the times so far.</summary>
    public void Restart() => (_waited, _computed) = (TimeSpan.Zero, TimeSpan.Zero);

    /// <summary>The report of the computations since <see cref="Restart"/>.</summary>
    public CoreTime? Report() => CoreTime.Of(context, _waited.TotalSeconds, _computed.TotalSeconds);
}
