namespace FlameEdge.Planning;

/// <summary>
/// How a job's rows are divided into training and validation sets. <see cref="JobOutline.HeldOutFiles"/> has whole files.
/// </summary>
internal sealed record ValidationSplit
{
    /// <summary>True if the label is that of a later row.</summary>
    public bool IsForecast { get; init; }

    /// <summary>False if the user has chosen the scored rows or the trainers.</summary>
    public bool MayHoldOutFiles { get; init; }

    /// <summary>True if whole files are held out because each is the life of a machine, whose end the model must learn.</summary>
    public bool HoldsOutLives { get; init; }

    /// <summary>True if a model learns each row's own label, and is scored on rows of the machines that it has learned from.</summary>
    public bool ScoresKnownMachines { get; init; }
}
