using Polly;
using Polly.Retry;

namespace FlameEdge.Waiting;

/// <summary>Repeats work after transient failures.</summary>
internal static class Retry
{
    /// <summary>A pipeline that repeats until the work succeeds, fails for another reason, or is cancelled.</summary>
    /// <param name="isTransient">True for a failure after which the work is repeated.</param>
    /// <param name="pause">The time between two attempts.</param>
    /// <param name="onRetry">Receives each transient failure before the pause.</param>
    public static ResiliencePipeline While<TException>(
        Func<TException, bool> isTransient,
        TimeSpan pause,
        TimeProvider time,
        Func<TException, Task>? onRetry = null
    )
        where TException : Exception =>
        new ResiliencePipelineBuilder { TimeProvider = time }
            .AddRetry(
                new RetryStrategyOptions
                {
                    ShouldHandle = attempt => ValueTask.FromResult(attempt.Outcome.Exception is TException error && isTransient(error)),
                    MaxRetryAttempts = int.MaxValue,
                    Delay = pause,
                    OnRetry = attempt => new(onRetry?.Invoke((TException)attempt.Outcome.Exception!) ?? Task.CompletedTask),
                }
            )
            .Build();
}
