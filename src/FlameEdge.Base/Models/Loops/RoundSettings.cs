namespace FlameEdge.Models.Loops;

/// <summary>The values of a <see cref="TrainerRound"/> that have no effect unless the loop reads them.</summary>
[Flags]
internal enum RoundSettings
{
    None = 0,
    LearningRate = 1,
    Epochs = 2,
    BatchSize = 4,
}
