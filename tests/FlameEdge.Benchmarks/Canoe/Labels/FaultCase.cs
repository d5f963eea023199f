namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>The streams of one pair of sites and one seed. Classes come in stretches, which repeat the rows of a short recording.</summary>
internal sealed class FaultCase
{
    public const int Stretch = 320;
    private const int RowsBeforeFault = 2400;
    private const int HelperRows = 4800;
    private const int Faults = 2;

    private readonly Random _random;

    public FaultCase(SitePair pair, int seed)
    {
        _random = new Random(seed);
        Pair = pair;
        Seed = seed;
        Helper = Stretches(pair.Helper, Shuffled(Enumerable.Range(0, pair.Classes)), HelperRows);
        Test = [.. pair.Test.SelectMany(static (rows, label) => rows.Select(row => new LabelledRow(row, label)))];

        // Successive seeds take successive faults.
        var faults = Enumerable.Range(Faults * seed, Faults).Select(at => pair.FirstFault + (at % (pair.Classes - pair.FirstFault)));
        Targets = [.. faults.SelectMany(TargetsOf)];
    }

    public SitePair Pair { get; }

    public int Seed { get; }

    public LabelledRow[] Helper { get; }

    public LabelledRow[] Test { get; }

    /// <summary>One for each fault and each number of labels.</summary>
    public Target[] Targets { get; }

    /// <summary>The helper's rows, where the fault and one old class have each other's name. The seed chooses that class.</summary>
    public LabelledRow[] SwappedHelper(int fault)
    {
        var old = (fault + 1 + new Random(Seed + fault).Next(Pair.Classes - 1)) % Pair.Classes;
        return [.. Helper.Select(row => row.Label == fault || row.Label == old ? row with { Label = fault + old - row.Label } : row)];
    }

    private IEnumerable<Target> TargetsOf(int fault)
    {
        var old = Shuffled(Enumerable.Range(0, Pair.Classes).Where(label => label != fault));
        var before = Stretches(Pair.Target, old, RowsBeforeFault);
        var during = Stretches(Pair.Target, [fault], Stretch);
        var after = Stretches(Pair.Target, old, Stretch);
        return new[] { 0, 1, 5, Stretch }.Select(labels => new Target(fault, labels, [.. before, .. during[..labels], .. after]));
    }

    private LabelledRow[] Stretches(float[][][] site, int[] order, int count)
    {
        var rows = new LabelledRow[count];
        var start = 0;
        for (var at = 0; at < count; at++)
        {
            var label = order[at / Stretch % order.Length];
            start = at % Stretch == 0 ? _random.Next(site[label].Length) : start;
            rows[at] = new(site[label][(start + (at % Stretch)) % site[label].Length], label);
        }

        return rows;
    }

    private int[] Shuffled(IEnumerable<int> labels)
    {
        int[] order = [.. labels];
        _random.Shuffle(order);
        return order;
    }
}
