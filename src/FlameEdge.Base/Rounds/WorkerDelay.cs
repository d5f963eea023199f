namespace FlameEdge.Rounds;

/// <summary>A worker that rounds have waited for.</summary>
/// <param name="Worker">Name of the worker.</param>
/// <param name="Rounds">Number of rounds that it delayed.</param>
/// <param name="Seconds">How much longer it took in these rounds than the fastest third of its group.</param>
public sealed record WorkerDelay(string Worker, int Rounds, double Seconds)
{
    /// <summary>The number of workers that a text or a job's status names.</summary>
    internal const int MaxNamed = 3;

    /// <summary>The worker's dataset, if it has one.</summary>
    public string? Dataset { get; init; }
}
