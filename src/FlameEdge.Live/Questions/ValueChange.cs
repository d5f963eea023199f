namespace FlameEdge.Live.Questions;

/// <summary>A value has moved to a level that it has never had.</summary>
/// <param name="From">The first window of the new level.</param>
/// <param name="Before">The median before.</param>
/// <param name="After">The new level.</param>
/// <param name="Low">The lowest value of the level before.</param>
/// <param name="High">The highest value of the level before.</param>
/// <param name="Size">The change in deviations.</param>
internal sealed record ValueChange(DateTimeOffset From, double Before, double After, double Low, double High, double Size);
