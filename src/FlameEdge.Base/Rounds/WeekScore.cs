namespace FlameEdge.Rounds;

/// <summary>
/// Compares a forecast with last week's value: the newest known value at the same weekday and hour. All errors are mean absolute errors
/// on the same rows, in the value's own unit.
/// </summary>
/// <param name="Rows">The number of scored rows that have such a value.</param>
/// <param name="Mae">The error of last week's value.</param>
/// <param name="ModelMae">The error of the model.</param>
/// <param name="LastMae">The error of the last value.</param>
public sealed record WeekScore(long Rows, double Mae, double ModelMae, double LastMae);
