namespace FlameEdge.Tasklets;

/// <summary>An event that a role reports, as JSON.</summary>
/// <param name="Json">UTF-8, one object.</param>
/// <param name="IsForAll">
/// True to publish the event on the job's <c>event</c> topic too; false to keep it only in the worker's record.
/// </param>
public readonly record struct JobEvent(ReadOnlyMemory<byte> Json, bool IsForAll = true);
