namespace FlameEdge.Data.Vibration;

/// <summary>The envelope that shows the strikes of a damaged bearing.</summary>
/// <remarks>The feature <c>envelope</c> of <see cref="WindowRecipe"/> has no filter, and stored models depend on its values.</remarks>
internal static class StrikeEnvelope
{
    /// <summary>The second difference keeps the ringing and removes the rotation. Its absolute value rises with each strike.</summary>
    /// <param name="envelope">Receives two values fewer than there are samples.</param>
    public static void Write(ReadOnlySpan<double> samples, Span<double> envelope)
    {
        for (var i = 0; i + 2 < samples.Length; i++)
        {
            envelope[i] = Math.Abs(samples[i] - (2 * samples[i + 1]) + samples[i + 2]);
        }
    }
}
