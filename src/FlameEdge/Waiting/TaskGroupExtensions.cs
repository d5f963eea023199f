namespace FlameEdge.Waiting;

/// <summary>Starts work that only its group waits for. A failure goes to the group's handler.</summary>
internal static class TaskGroupExtensions
{
    /// <summary>Starts work. It runs on the caller's thread until its first wait.</summary>
    public static void Add(this TaskGroup group, Func<CancellationToken, Task> work) => _ = group.Start(work);

    /// <summary>Starts work on another thread.</summary>
    public static void AddOnPool(this TaskGroup group, Func<CancellationToken, Task> work) =>
        group.Add(stopping => Task.Run(() => work(stopping), stopping));
}
