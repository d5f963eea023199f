namespace FlameEdge.Models.Loops;

/// <summary>What the job asks of your loop in one round.</summary>
public sealed class TrainerRound
{
    /// <summary>The round's number, from 1.</summary>
    public int Number { get; init; }

    /// <summary>A seed from 0 to 2³¹ − 1 for this worker and round. A repeated round gets the same one.</summary>
    public int Seed { get; init; }

    /// <summary>The job's <c>training.learningRate</c>, after its decay.</summary>
    public double LearningRate
    {
        get => Reading(RoundSettings.LearningRate, field);
        init;
    }

    /// <summary>The job's <c>training.epochs</c>.</summary>
    public int Epochs
    {
        get => Reading(RoundSettings.Epochs, field);
        init;
    }

    /// <summary>The job's <c>training.batchSize</c>; null for all rows.</summary>
    public int? BatchSize
    {
        get => Reading(RoundSettings.BatchSize, field);
        init;
    }

    /// <summary>FedProx's μ. If it is above 0, the loop must add μ/2 · ‖weights − weights at the round's start‖² to its loss.</summary>
    public double Proximal
    {
        get
        {
            WasProximalRead = true;
            return field;
        }
        init;
    }

    /// <summary>Cancelled when the round's result is no longer needed. The worker waits until the loop returns or throws.</summary>
    public CancellationToken Cancellation { get; init; }

    internal bool WasProximalRead { get; private set; }

    internal RoundSettings Read { get; private set; }

    private T Reading<T>(RoundSettings setting, T value)
    {
        Read |= setting;
        return value;
    }
}
