using System.Globalization;
using System.Numerics;
using CsCheck;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>The bands of a sensor's own spectrum, and the transform that makes those of samples.</summary>
public sealed class OwnSpectrumTests
{
    private const int Length = 128;

    [Theory]
    [InlineData("amplitude", 64)]
    [InlineData("power", 64)]
    [InlineData("decibel", 64)]
    [InlineData("power", 65)]
    public void The_bins_of_a_signal_give_the_bands_of_its_samples(string kind, int count) =>
        Gen.Double[-1, 1]
            .Array[Length]
            .Seeded()
            .Sample(
                samples =>
                {
                    var amplitudes = Enumerable
                        .Range(0, count)
                        .Select(bin => samples.Select((sample, at) => Complex.FromPolarCoordinates(sample, -Math.Tau * bin * at / Length)))
                        .Select(static (terms, bin) => bin == Length / 2 ? 0 : terms.Aggregate(Complex.Add).Magnitude / Length);
                    var bins = amplitudes.Select(one =>
                        kind switch
                        {
                            "amplitude" => one,
                            "power" => one * one,
                            _ => 20 * Math.Log10(one + 1e-30),
                        }
                    );

                    var bands = BandsOf($"'bins':'{kind}','window':{{'samples':{count}}}", bins);

                    Assert.Equal(BandsOf($"'window':{{'samples':{Length}}}", samples), bands, static (one, other) =>
                        Math.Abs(one - other) < 1e-4
                    );
                },
                iter: 20
            );

    // Stored rows and models keep their values only if no bit changes.
    [Fact]
    public void The_transform_has_the_bits_of_the_textbook_recursion() =>
        Gen.Int[0, 11]
            .SelectMany(static power => Gen.Double[-1e3, 1e3].Array[1 << power])
            .Seeded()
            .Sample(samples =>
                Assert.Equal(
                    Transform(samples)
                        .Take(samples.Length / 2)
                        .Select(bin => (X: bin.Real / samples.Length, Y: bin.Imaginary / samples.Length))
                        .Select(static bin => (bin.X * bin.X) + (bin.Y * bin.Y)),
                    Fourier.Power(samples)
                )
            );

    private static Complex[] Transform(double[] samples)
    {
        if (samples is [var only])
        {
            return [only];
        }

        var even = Transform([.. samples.Where(static (_, at) => at % 2 == 0)]);
        var odd = Transform([.. samples.Where(static (_, at) => at % 2 == 1)])
            .Select(
                (bin, k) =>
                    bin * new Complex(PortableMath.CosTurns((double)k / samples.Length), -PortableMath.SinTurns((double)k / samples.Length))
            )
            .ToList();
        return [.. even.Zip(odd, Complex.Add), .. even.Zip(odd, Complex.Subtract)];
    }

    private static float[] BandsOf(string keys, IEnumerable<double> values)
    {
        var intake = new PlayedIntake($"'filter':'s','fields':['x'],'features':['spectrum'],{keys}");
        intake.Send("s", $"{{'x':[{string.Join(',', values.Select(static value => value.ToString(CultureInfo.InvariantCulture)))}]}}");
        return Assert.Single(intake.Windows);
    }
}
