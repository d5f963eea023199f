namespace FlameEdge.View.Jobs;

/// <summary>An event of a job, as text.</summary>
/// <param name="Id">The event's number. It stays the same if later events of the same kind are merged into this one.</param>
/// <param name="Time">When the event happened.</param>
/// <param name="Text">The description of the event.</param>
/// <param name="IsProblem">True if the event needs a person's attention.</param>
internal sealed record EventRow(long Id, DateTimeOffset Time, string Text, bool IsProblem);
