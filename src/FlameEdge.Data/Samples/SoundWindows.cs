using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>Cuts one recording into windows. Files and messages both use it, so their rows are equal bit for bit.</summary>
internal static class SoundWindows
{
    /// <summary>The name of a channel, counted from 0, that the settings do not name.</summary>
    public static string NameOf(int channel) => $"channel {channel + 1}";

    /// <summary>The number of whole windows.</summary>
    public static long CountOf(WavFile sound, WindowSpec window) =>
        sound.Frames < window.Samples ? 0 : ((sound.Frames - window.Samples) / (window.Step ?? window.Samples)) + 1;

    /// <summary>The values of each window: all features of the first channel, then of the next.</summary>
    /// <remarks>Only the samples of one window are in memory at a time.</remarks>
    /// <param name="channels">The number of channels to use, from the first on.</param>
    /// <exception cref="InvalidDataException">The recording is damaged.</exception>
    public static IEnumerable<float[]> Of(WavFile sound, WindowSpec window, int channels)
    {
        var recipe = WindowRecipe.Of(window);
        var count = CountOf(sound, window);
        var frames = new float[count == 0 ? 0 : window.Samples * sound.Channels];
        var samples = new double[count == 0 ? 0 : window.Samples];
        for (var index = 0L; index < count; index++)
        {
            var kept = index == 0 ? 0 : (window.Samples - (window.Step ?? window.Samples)) * sound.Channels;
            frames.AsSpan(frames.Length - kept).CopyTo(frames);
            sound.Read(frames.AsSpan(kept));
            var values = new float[channels * recipe.Count];
            for (var channel = 0; channel < channels; channel++)
            {
                for (var at = 0; at < samples.Length; at++)
                {
                    samples[at] = frames[(at * sound.Channels) + channel];
                }

                recipe.Write(samples, values.AsSpan(channel * recipe.Count, recipe.Count));
            }

            yield return values;
        }
    }
}
