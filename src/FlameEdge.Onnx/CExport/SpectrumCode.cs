using System.Numerics;
using FlameEdge.Models;

namespace FlameEdge.Onnx.CExport;

/// <summary>Writes the function <c>band</c>, which gives the power in one band of a spectrum or an envelope.</summary>
internal static class SpectrumCode
{
    private const string Functions = """
        /* Cooley and Tukey's radix-2 transform of real values, in place. */
        static inline void $_fourier(float *re, float *im)
        {
            for (int32_t i = 0, reversed = 0; i < @_POINTS; i++) {
                if (i < reversed) {
                    const float kept = re[i];
                    re[i] = re[reversed];
                    re[reversed] = kept;
                }
                im[i] = 0.0f;
                int32_t mask = @_POINTS / 2;
                for (; reversed & mask; mask /= 2) reversed ^= mask;
                reversed |= mask;
            }
            for (int32_t span = 1; span < @_POINTS; span *= 2) {
                for (int32_t k = 0; k < span; k++) {
                    const int32_t angle = k * (2 * @_QUARTER / span);
                    const float sine = $_sines[angle <= @_QUARTER ? angle : 2 * @_QUARTER - angle];
                    const float cosine = angle <= @_QUARTER ? $_sines[@_QUARTER - angle] : -$_sines[angle - @_QUARTER];
                    for (int32_t even = k, odd = k + span; odd < @_POINTS; even += 2 * span, odd += 2 * span) {
                        const float x = re[odd] * cosine + im[odd] * sine, y = im[odd] * cosine - re[odd] * sine;
                        re[odd] = re[even] - x;
                        im[odd] = im[even] - y;
                        re[even] += x;
                        im[even] += y;
                    }
                }
            }
        }

        /* log10 of the power in a feature's band, from the newest samples. work keeps the transform for the next band. */
        static inline float $_band(const float *field, int32_t feature, float *work)
        {
            float *im = work + @_WINDOW, *re = im - @_POINTS, power = 0.0f;
            if (feature == 0 || $_sources[feature] != $_sources[feature - 1] || $_kinds[feature] != $_kinds[feature - 1]) {
                $_load(field, work);
                if ($_kinds[feature] == 8) {
                    for (int32_t i = 0; i < @_WINDOW; i++) work[i] = fabsf(work[i]);
                    $_center(work, @_WINDOW);
                }
                for (int32_t i = 0; i < @_POINTS; i++) re[i] = isnan(re[i]) ? 0.0f : re[i] / @_POINTS;
                $_center(re, @_POINTS);
                $_fourier(re, im);
            }
            for (int32_t bin = $_bins[2 * feature]; bin < $_bins[2 * feature + 1]; bin++) {
                /* Without the mean, bin 0 holds only rounding errors. */
                if (bin > 0) power += re[bin] * re[bin] + im[bin] * im[bin];
            }
            return log10f(power + 1e-12f);
        }
        """;

    /// <summary>How many samples of a window the transform uses.</summary>
    public static int LengthOf(int samples) => 1 << BitOperations.Log2((uint)samples);

    /// <summary>Writes tables and code. <paramref name="bins"/> has the first bin of each feature, and the one after its last.</summary>
    public static void Write(CSource source, int samples, IEnumerable<int> bins)
    {
        var quarter = Math.Max(1, LengthOf(samples) / 4);
        source.Code("/* A quarter of a sine wave, and the range of bins of each feature. */");
        source.Define("POINTS", LengthOf(samples));
        source.Define("QUARTER", quarter);
        source.Floats("sines", Enumerable.Range(0, quarter + 1).Select(step => (float)PortableMath.SinTurns(step / (4.0 * quarter))));
        source.Integers("bins", bins);
        source.Code(Functions);
        source.Reserve(1600, 60);
    }
}
