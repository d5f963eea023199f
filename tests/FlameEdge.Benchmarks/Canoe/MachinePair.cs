using FlameEdge.Data.Vibration;
using FlameEdge.Models;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>
/// Windows of two generated machines in turns, as a file would have them: the first shows a new fault halfway, the second has had all
/// faults before.
/// </summary>
internal static class MachinePair
{
    /// <summary>Windows of each.</summary>
    public const int Windows = 12_000;

    private const int Episode = 200;

    /// <summary>Makes them.</summary>
    /// <param name="pair">Which machines.</param>
    /// <param name="unknown">The fault that is new.</param>
    /// <param name="variation">How far machines differ: 1 as with sensors of one type.</param>
    public static LabelledStream Make(int pair, VibrationClass unknown, double variation)
    {
        var settings = VibrationSettings.Of(new Dictionary<string, double> { ["variation"] = variation });
        var rows = new List<float[]>();
        var names = new List<string>();
        VibrationMachine[] machines = [VibrationMachine.Of(settings, 2 * pair), VibrationMachine.Of(settings, (2 * pair) + 1)];
        var draws = new PortableRandom((ulong)pair, (ulong)unknown);
        var states = new VibrationClass[machines.Length];
        for (var window = 0; window < Windows; window++)
        {
            for (var machine = 0; machine < machines.Length; machine++)
            {
                if (window % Episode == 0)
                {
                    states[machine] =
                        machine == 0 && window == Windows / 2
                            ? unknown
                            : Next(draws, machine == 0 && window < Windows / 2 ? unknown : null);
                }

                var signal = VibrationSignal.Measure(
                    machines[machine],
                    states[machine],
                    settings.Severity,
                    0,
                    new PortableRandom((ulong)pair, (ulong)unknown, (ulong)machine, (ulong)window)
                );
                rows.Add(
                    Array.ConvertAll(VibrationFeatures.Of(signal.Samples, signal.SpeedHz, machines[machine].BearingOrder), static value =>
                        (float)value
                    )
                );
                names.Add(states[machine].ToString());
            }
        }

        return LabelledStream.Of(rows, names);
    }

    // Healthy half of the time.
    private static VibrationClass Next(PortableRandom draws, VibrationClass? never)
    {
        VibrationClass[] faults = [.. Enum.GetValues<VibrationClass>().Where(state => state != VibrationClass.Healthy && state != never)];
        return draws.Below(2) == 0 ? VibrationClass.Healthy : faults[draws.Below(faults.Length)];
    }
}
