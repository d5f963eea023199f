using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Loops;

/// <summary>A user's training loop: a delegate or a child process. Its owner calls one method at a time.</summary>
/// <remarks>Each method throws <see cref="UserCodeException"/> if the user's code fails.</remarks>
internal interface ILoop : IAsyncDisposable
{
    /// <summary>What the loop has; known after <see cref="StartAsync"/>.</summary>
    LoopOffer Offer { get; }

    /// <summary>Starts the user's code, and waits until it has its model and data.</summary>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>Writes the loop's present weights as a safetensors document. The stream must be seekable.</summary>
    Task SaveAsync(Stream target, CancellationToken cancellationToken);

    /// <summary>Loads the file of a model that fits <see cref="Offer"/>, but not its frozen base. Later values have its layout.</summary>
    /// <exception cref="ModelMismatchException">The loop has another frozen base.</exception>
    Task LoadAsync(OwnModel model, CancellationToken cancellationToken);

    /// <summary>Trains from <paramref name="values"/>, and writes the weights after the round minus those before.</summary>
    /// <remarks>After a cancellation, the loop may use both buffers until its next call begins.</remarks>
    LoopReport Train(TrainerRound round, ReadOnlyMemory<float> values, Memory<float> change);

    /// <summary>Scores these values, and returns the numbers that the user's code gives.</summary>
    IReadOnlyDictionary<string, double> Evaluate(ReadOnlyMemory<float> values, CancellationToken cancellationToken);

    /// <summary>Ends the loop of a completed job. A script gets a limited time for its work after the loop.</summary>
    /// <param name="result">The values that the user's model gets first; empty if this worker lacks them.</param>
    Task FinishAsync(ReadOnlyMemory<float> result, CancellationToken cancellationToken);
}

/// <summary>Creates a worker's loop, without starting it.</summary>
internal delegate ILoop OpenLoop(LoopSite site);

/// <summary>What a started loop has.</summary>
/// <param name="Tensors">The tensors of its model.</param>
/// <param name="Rows">The number of rows that it learns from.</param>
/// <param name="CanEvaluate">True if it scores models.</param>
internal sealed record LoopOffer(IReadOnlyList<WeightTensor> Tensors, long Rows, bool CanEvaluate);

/// <summary>What a loop reports of a round.</summary>
/// <param name="Numbers">Its <c>loss</c> and <c>steps</c>, if it gives them.</param>
/// <param name="HasReadProximal">True if it has read the strength of the proximal term.</param>
/// <param name="Read">The other settings that it has read; null if a script's own copy of the module does not report them.</param>
internal sealed record LoopReport(IReadOnlyDictionary<string, double> Numbers, bool HasReadProximal, RoundSettings? Read)
{
    /// <summary>A tensor of the frozen base that the round has changed; null if there is none.</summary>
    public string? ChangedFrozen { get; init; }
}
