using System.Globalization;
using System.IO.Compression;
using System.Numerics;

namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>Cuts pairs of sites out of the reference data.</summary>
internal sealed class RealPairs(string data)
{
    private static readonly string[] s_wellFaults = ["more water", "safety valve closes", "rapid loss of flow", "choke restricted"];
    private static readonly string[] s_pressures = ["130 bar", "115 bar", "100 bar", "90 bar"];

    /// <summary>The pairs of the report. Do not choose a rule or a constant by them: take those of <see cref="Development"/>.</summary>
    public IEnumerable<(SitePair Pair, int Seed)> Report()
    {
        // Only two wells have all four faults, so here they merely change their roles.
        var wells = Wells("well-1-0520", "well-6-0815");
        yield return (wells, 7100);
        yield return (wells, 7101);
        yield return (People(["3", "5", "13"], ["20", "21", "34"]), 7102);
        yield return (People(["20", "21", "34"], ["3", "5", "13"]), 7103);
        yield return (Gearbox(("test", 1), ("test", 3)), 7104);
        yield return (Gearbox(("test", 4), ("test", 2)), 7105);
        yield return (Hydraulic(3, 20), 7106);
        yield return (Hydraulic(100, 3), 7107);
        yield return (Insects(1000, 3000), 7108);
        yield return (Insects(3500, 1500), 7109);
    }

    public IEnumerable<(SitePair Pair, int Seed)> Development()
    {
        yield return (Wells("well-6-0815", "well-1-0520"), 50);
        yield return (People(["19", "31", "7", "27"], ["33", "29", "32"]), 51);
        yield return (Gearbox(("load-80", 0), ("load-0", 0)), 52);
        yield return (Hydraulic(20, 100), 53);
        yield return (Insects(2000, 0), 54);
    }

    private SitePair Wells(string target, string helper) => SitePair.InBlocks("wells", Well(target), Well(helper), 10, firstFault: 1);

    // A row has four values and their changes in ten minutes, on the scale of the well's healthy time.
    private float[][][] Well(string well)
    {
        const int Lag = 60;
        const int MostRows = 600;
        var lines = Lines($"real-faults/wells/{well}.csv.gz")[1..];
        string[][] faults = [.. Lines("real-faults/wells/faults.csv").Where(fault => fault[0] == well)];
        int[] states = [.. lines.Select(line => StateAt(line[0], faults))];
        float[][] values = [.. lines.Select(static line => Numbers(line[1..]))];
        var scale = Scale.Of([.. values.Where((_, at) => states[at] == 0)]);
        double[][] scaled = [.. values.Select(scale.Apply)];
        float[] Row(int at) =>
            [
                .. scaled[at]
                    .Concat(scaled[at].Zip(scaled[at - Lag], static (now, then) => now - then))
                    .Select(static x => (float)Math.Asinh(x)),
            ];
        var times = Enumerable.Range(Lag, lines.Length - Lag).GroupBy(at => states[at]).OrderBy(static state => state.Key);
        return [.. times.Select(state => state.Chunk(1 + (state.Count() / MostRows)).Select(near => Row(near[0])).ToArray())];
    }

    private static int StateAt(string time, string[][] faults) =>
        faults.FirstOrDefault(one => string.CompareOrdinal(one[1], time) <= 0 && string.CompareOrdinal(time, one[2]) <= 0) is { } fault
            ? 1 + Array.IndexOf(s_wellFaults, fault[3])
            : 0;

    private SitePair People(string[] target, string[] helper)
    {
        var activities = Lines("wisdm-har/wisdm_windows.csv.gz")[1..]
            .GroupBy(static line => line[^2], StringComparer.Ordinal)
            .OrderBy(static activity => activity.Key, StringComparer.Ordinal);
        float[][][] Site(string[] people) =>
            [
                .. activities.Select(lines =>
                    lines.Where(line => people.Contains(line[1])).Select(static line => Numbers(line[2..^2])).ToArray()
                ),
            ];
        return SitePair.InBlocks("people", Site(target), Site(helper), 3, firstFault: 0);
    }

    // Windows overlap, so the blocks are cut from the signal: no test row shares a sample with a learned row.
    private SitePair Gearbox((string File, int Load) target, (string File, int Load) helper)
    {
        const int Block = 2048;
        static float[][][] Rows(float[][] signals, Func<int, bool> takes) =>
            [.. signals.Select(signal => signal.Chunk(Block).Where((_, block) => takes(block)).SelectMany(Spectra).ToArray())];
        var own = Vibration(target.File, target.Load);
        var lent = Rows(Vibration(helper.File, helper.Load), static _ => true);
        return new("gearbox", Rows(own, static block => block % 3 != 1), Rows(own, static block => block % 3 == 1), lent, FirstFault: 0);
    }

    // Eight classes: four sensors, with a healthy and a broken tooth. In a file, each load has one recording of each state.
    private float[][] Vibration(string file, int load)
    {
        var lines = Lines($"plants/gearbox/{file}.csv.gz")[1..];
        var samples = lines.TakeWhile(line => line[4] == lines[0][4]).Count();
        var recordings = lines.Chunk(samples).Skip(2 * load).Take(2).ToArray();
        return [.. Enumerable.Range(0, 8).Select(label => Numbers([.. recordings[label % 2].Select(line => line[label / 2])]))];
    }

    // The logarithm of the power in 16 equal bands, for windows of 256 samples.
    private static IEnumerable<float[]> Spectra(float[] signal)
    {
        const int Samples = 256;
        Complex[] turns = [.. Enumerable.Range(0, Samples).Select(static at => Complex.FromPolarCoordinates(1, -Math.Tau * at / Samples))];
        for (var first = 0; first + Samples <= signal.Length; first += Samples / 4)
        {
            var power = new double[Samples / 2];
            for (var frequency = 1; frequency <= power.Length; frequency++)
            {
                var sum = Complex.Zero;
                for (var at = 0; at < Samples; at++)
                {
                    sum += signal[first + at] * turns[at * frequency % Samples];
                }

                power[frequency - 1] = sum.Magnitude * sum.Magnitude;
            }

            yield return [.. power.Chunk(power.Length / 16).Select(static band => (float)Math.Log(band.Average()))];
        }
    }

    private SitePair Hydraulic(int target, int helper) => SitePair.InBlocks("hydraulic", Rig(target), Rig(helper), 10, firstFault: 1);

    // A row has the mean, the deviation and the range of each sensor in one cycle of 60 s.
    private float[][][] Rig(int cooler)
    {
        static float[] Row(float[][] cycle)
        {
            var scale = Scale.Of(cycle);
            var ranges = scale.Means.Select((_, sensor) => (double)cycle.Max(row => row[sensor]) - cycle.Min(row => row[sensor]));
            return [.. scale.Means.Concat(scale.Deviations).Concat(ranges).Select(static x => (float)x)];
        }

        var states = Lines($"plants/hydraulic/cooler-{cooler}.csv.gz")[1..].ToLookup(static line => line[8], StringComparer.Ordinal);
        return [.. s_pressures.Select(bar => states[bar].Select(static line => Numbers(line[..8])).Chunk(60).Select(Row).ToArray())];
    }

    // The room gets warmer all the time, so a site is a stretch of each species' rows.
    private SitePair Insects(int targetFrom, int helperFrom)
    {
        var species = Lines("insects/gradual_balanced.csv.gz")
            .GroupBy(static line => line[^1], StringComparer.Ordinal)
            .OrderBy(static one => one.Key, StringComparer.Ordinal);
        float[][][] Site(int from) =>
            [.. species.Select(lines => lines.Skip(from).Take(450).Select(static line => Numbers(line[..^1])).ToArray())];
        return SitePair.InBlocks("insects", Site(targetFrom), Site(helperFrom), 10, firstFault: 0);
    }

    private string[][] Lines(string name)
    {
        using var file = File.OpenRead(Path.Combine(data, name));
        using var reader = new StreamReader(
            name.EndsWith(".gz", StringComparison.Ordinal) ? new GZipStream(file, CompressionMode.Decompress) : file
        );
        return [.. reader.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(static line => line.Split(','))];
    }

    private static float[] Numbers(string[] cells) =>
        [.. cells.Select(static cell => cell.Length == 0 ? 0 : float.Parse(cell, CultureInfo.InvariantCulture))];
}
