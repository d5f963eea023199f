using FlameEdge.Data;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.CExport;

/// <summary>Writes the function <c>features</c>, which computes in float what <see cref="WindowRecipe"/> computes in double.</summary>
internal static class WindowCode
{
    private const string Statistics = """
        /* The mean of the values that are not missing. Kahan's sum keeps long windows precise. */
        static inline float $_mean(const float *values, int32_t count)
        {
            float sum = 0.0f, lost = 0.0f;
            int32_t present = 0;
            for (int32_t i = 0; i < count; i++) {
                if (isnan(values[i])) continue;
                const float term = values[i] - lost, next = sum + term;
                lost = (next - sum) - term;
                sum = next;
                present++;
            }
            return present > 0 ? sum / (float)present : NAN;
        }

        /* Subtracts the mean from the values, and returns it. */
        static inline float $_center(float *values, int32_t count)
        {
            const float mean = $_mean(values, count);
            for (int32_t i = 0; i < count; i++) values[i] -= mean;
            return mean;
        }

        /* Copies a field to work without its mean, and returns the mean. The second pass removes the rounding of a large mean. */
        static inline float $_load(const float *field, float *work)
        {
            for (int32_t i = 0; i < @_WINDOW; i++) work[i] = field[i * @_FIELDS];
            const float mean = $_center(work, @_WINDOW);
            return mean + $_center(work, @_WINDOW);
        }

        /* Computes mean, std, min, max, rms, peakToPeak and kurtosis. Returns 0 if the field has no value. */
        static inline int $_statistics(const float *field, float *figures, float *work)
        {
            float low = INFINITY, high = -INFINITY;
            const float mean = $_load(field, work);
            for (int32_t i = 0; i < @_WINDOW; i++) {
                const float sample = field[i * @_FIELDS];
                if (sample < low) low = sample;
                if (sample > high) high = sample;
                work[i] *= work[i];
            }
            const float variance = $_mean(work, @_WINDOW), inverse = variance < 1e-12f ? 0.0f : 1.0f / variance;
            for (int32_t i = 0; i < @_WINDOW; i++) work[i] = (work[i] * inverse) * (work[i] * inverse);
            figures[0] = mean;
            figures[1] = sqrtf(variance);
            figures[2] = low;
            figures[3] = high;
            figures[4] = sqrtf(mean * mean + variance);
            figures[5] = high - low;
            figures[6] = $_mean(work, @_WINDOW);
            return low <= high;
        }

        static inline float $_finite(float value)
        {
            const float largest = 3.4028234e38f;
            return isnan(value) ? 0.0f : value > largest ? largest : value < -largest ? -largest : value;
        }
        """;

    private const string Usage = """
        /* The model takes the features of a window:
         *
         *     static float samples[@_WINDOW * @_FIELDS], work[2 * @_WINDOW];
         *     ... fill samples row by row, the oldest first, each row in the order of $_field_names ...
         *     $_features(samples, features, work);
         */
        """;

    // The C code knows a feature by its place here.
    private static readonly string[] s_kinds = ["mean", "std", "min", "max", "rms", "peakToPeak", "kurtosis", "spectrum", "envelope"];

    public static void Write(CSource source, ModelWindow window)
    {
        var values = ValuesOf(window.Recipe, SpectrumCode.LengthOf(window.Window.Samples)).ToList();
        var features = Array.ConvertAll(window.Places, place => values[place % values.Count]);
        var hasSpectra = Array.Exists(features, static feature => WindowSpec.Spectra.Contains(feature.Kind, StringComparer.Ordinal));
        source.Code(Usage);
        source.Define("WINDOW", window.Window.Samples);
        source.Texts("field_names", "FIELDS", window.Columns);
        source.Code("/* The field and the kind of each feature. Kinds 0 to 6 are statistics, 7 is the spectrum and 8 the envelope. */");
        source.Integers("sources", window.Places.Select(place => place / values.Count));
        source.Integers("kinds", features.Select(static feature => Array.IndexOf(s_kinds, feature.Kind)));
        source.Code(Statistics);
        if (hasSpectra)
        {
            SpectrumCode.Write(source, window.Window.Samples, features.SelectMany(static feature => new[] { feature.From, feature.To }));
        }

        source.MarkEntry();
        source.Code(Features(hasSpectra ? "kind < 7 ? figures[kind] : $_band(field, i, work)" : "figures[kind]"));
        source.Reserve(1200, 100);
    }

    private static string Features(string value) =>
        $$"""
            static inline void $_features(const float *samples, float *features, float *work)
            {
                float figures[7] = {0};
                int has_values = 0;
                (void)$_field_names;
                for (int32_t i = 0; i < @_FEATURES; i++) {
                    const float *field = samples + $_sources[i];
                    const int kind = $_kinds[i];
                    if (i == 0 || $_sources[i] != $_sources[i - 1]) has_values = $_statistics(field, figures, work);
                    features[i] = has_values ? $_finite({{value}}) : NAN;
                }
            }
            """;

    // The values of one field, in the order of the recipe. A band has the bins from From to just below To.
    private static IEnumerable<(string Kind, int From, int To)> ValuesOf(WindowRecipe recipe, int length)
    {
        var width = length / 2 / WindowSpec.SpectrumBands;
        var binHz = (recipe.RateHz ?? 1) / length;
        int[] bins = [.. recipe.Bands.Select(hertz => (int)Math.Clamp(Math.Ceiling(hertz / binHz), 0, length >> 1))];
        return recipe
            .Features.SelectMany(kind =>
                WindowSpec.Spectra.Contains(kind, StringComparer.Ordinal)
                    ? Enumerable.Range(0, WindowSpec.SpectrumBands).Select(band => (kind, band * width, (band + 1) * width))
                    : [(kind, 0, 0)]
            )
            .Concat(bins.Zip(bins.Skip(1), static (from, to) => ("spectrum", from, to)));
    }
}
