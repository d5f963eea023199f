namespace FlameEdge.Control.Gates;

/// <summary>The room that a worker lacks.</summary>
/// <param name="Bytes">How much must be deleted.</param>
/// <param name="MeasureAgain">Makes the gate see a deletion at once.</param>
internal sealed record StorageLack(long Bytes, Action MeasureAgain);
