namespace FlameEdge.Telemetry.Payloads;

/// <summary>The place of a message in its burst. Each value is null if the settings or the message lack it.</summary>
/// <param name="Number">The number of the part.</param>
/// <param name="Count">The number of parts in the burst.</param>
/// <param name="Id">A text that is equal in all parts of the burst.</param>
internal sealed record PartPlace(int? Number, int? Count, string? Id)
{
    /// <summary>A burst has at most a part for each sample.</summary>
    public const int MaxNumber = WindowChecks.MaximumSamples;

    /// <summary>The number or the count in a text; null if it holds none.</summary>
    public static int? NumberOf(string? text) =>
        text is not null && ReadingValue.Of(text) is { } number and >= 0 and <= MaxNumber && double.IsInteger(number) ? (int)number : null;
}
