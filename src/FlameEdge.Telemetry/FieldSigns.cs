namespace FlameEdge.Telemetry;

/// <summary>The fields of a dataset that one message contained. Bit n represents the n-th of the <c>fields</c>.</summary>
/// <remarks>A field whose bit is in neither mask was not in the message.</remarks>
/// <param name="Valued">Fields that had a value.</param>
/// <param name="Missing">Fields that were there without a value: null, nan, or text that is no number.</param>
internal readonly record struct FieldSigns(ulong Valued, ulong Missing)
{
    /// <summary>Every field had a value.</summary>
    public static FieldSigns All { get; } = new(ulong.MaxValue, 0);
}
