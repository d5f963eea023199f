namespace FlameEdge.Rounds;

/// <summary>Size of models or updates in a round, without the messages around them.</summary>
/// <param name="Before">Bytes as float32.</param>
/// <param name="After">Bytes after the channel's codec.</param>
public sealed record PayloadBytes(long Before, long After)
{
    /// <summary>Adds the sizes of another payload.</summary>
    public PayloadBytes Plus(long before, long after) => new(Before + before, After + after);
}
