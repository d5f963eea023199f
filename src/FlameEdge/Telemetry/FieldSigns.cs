namespace FlameEdge.Telemetry;

/// <summary>What one message brought of a dataset's fields. Bit n stands for the n-th of its <c>fields</c>.</summary>
/// <param name="Valued">Fields that had a value.</param>
/// <param name="Missing">Fields that were there without a value: null, nan, or text that is no number.</param>
/// <remarks>A field in neither was not in the message.</remarks>
internal readonly record struct FieldSigns(ulong Valued, ulong Missing)
{
    /// <summary>Every field had a value.</summary>
    public static FieldSigns All { get; } = new(ulong.MaxValue, 0);
}
