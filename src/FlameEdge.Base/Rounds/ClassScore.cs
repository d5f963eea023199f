namespace FlameEdge.Rounds;

/// <summary>Scores of a class.</summary>
/// <param name="Name">Name of the class, or its number.</param>
/// <param name="Rows">Rows of this class.</param>
/// <param name="Predicted">Rows for which the model predicted this class.</param>
/// <param name="Right">Rows of this class that the model predicted correctly.</param>
public sealed record ClassScore(string Name, long Rows, long Predicted, long Right)
{
    /// <summary>Share of the predictions of this class that were correct, from 0 to 1. Missing if the model never predicted it.</summary>
    public double? Precision => Predicted == 0 ? null : (double)Right / Predicted;

    /// <summary>Share of the rows of this class that the model found, from 0 to 1. Missing without such rows.</summary>
    public double? Recall => Rows == 0 ? null : (double)Right / Rows;
}
