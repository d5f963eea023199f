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
            .AddCancellableRetry(
                new RetryStrategyOptions
                {
                    ShouldHandle = attempt => ValueTask.FromResult(attempt.Outcome.Exception is TException error && isTransient(error)),
                    MaxRetryAttempts = int.MaxValue,
                    Delay = pause,
                    OnRetry = attempt => new(onRetry?.Invoke((TException)attempt.Outcome.Exception!) ?? Task.CompletedTask),
                }
            )
            .Build();

    /// <summary>Adds a retry that ends with an <see cref="OperationCanceledException"/> if it is cancelled in place of a repeat.</summary>
    /// <remarks>Polly before 8.5.2 throws the transient failure then, and a program may bring such a version.</remarks>
    /// <seealso href="https://github.com/App-vNext/Polly/issues/2375">Polly's issue</seealso>
    public static ResiliencePipelineBuilder AddCancellableRetry(this ResiliencePipelineBuilder builder, RetryStrategyOptions options) =>
        builder.AddStrategy(_ => new CancellationFirst(options)).AddRetry(options);

    private sealed class CancellationFirst(RetryStrategyOptions options) : ResilienceStrategy
    {
        protected override async ValueTask<Outcome<TResult>> ExecuteCore<TResult, TState>(
            Func<ResilienceContext, TState, ValueTask<Outcome<TResult>>> callback,
            ResilienceContext context,
            TState state
        )
        {
            var outcome = await callback(context, state);
            return
                context.CancellationToken.IsCancellationRequested
                && outcome.Exception is { } failure and not OperationCanceledException
                && await options.ShouldHandle(new(context, Outcome.FromException<object>(failure), attemptNumber: 0))
                ? Outcome.FromException<TResult>(new OperationCanceledException(failure.Message, failure, context.CancellationToken))
                : outcome;
        }
    }
}
