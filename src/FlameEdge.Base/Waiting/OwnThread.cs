using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Waiting;

/// <summary>Runs long work outside the thread pool, where it delays no connection.</summary>
[SuppressMessage("ApiDesign", "RS0030", Justification = "All long work comes here.")]
internal static class OwnThread
{
    private const TaskCreationOptions Options = TaskCreationOptions.LongRunning | TaskCreationOptions.HideScheduler;

    /// <summary>What starts the threads. A test clock replaces it, because it must know when they work.</summary>
    public static TaskScheduler Scheduler { get; set; } = TaskScheduler.Default;

    public static Task RunAsync(Action work, CancellationToken cancellationToken) =>
        Task.Factory.StartNew(work, cancellationToken, Options, Scheduler);

    public static Task<T> RunAsync<T>(Func<T> work, CancellationToken cancellationToken) =>
        Task.Factory.StartNew(work, cancellationToken, Options, Scheduler);
}
