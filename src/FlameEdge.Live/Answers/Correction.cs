using FlameEdge.Telemetry;

namespace FlameEdge.Live.Answers;

/// <summary>A command that corrects labels.</summary>
/// <param name="Level">The device as a topic level, or <c>all</c>.</param>
/// <param name="Text">The command as it was written.</param>
/// <param name="OfClass">The change of a class; null for <c>undo</c>.</param>
internal sealed record Correction(string Level, string Text, ClassCommand? OfClass) : LabelOrder(Level)
{
    /// <summary>The time of the answer that <c>undo</c> means, in whole seconds; null for whichever is the last.</summary>
    public DateTimeOffset? Meant { get; init; }
}
