namespace FlameEdge.View.Jobs;

/// <summary>An event of a job, as text.</summary>
/// <param name="Id">Number of the event; it stays the same if more of its kind are added to it.</param>
/// <param name="Time">When the event happened.</param>
/// <param name="Text">The description of the event.</param>
/// <param name="IsProblem">True if people should look at it.</param>
internal sealed record EventRow(long Id, DateTimeOffset Time, string Text, bool IsProblem);
