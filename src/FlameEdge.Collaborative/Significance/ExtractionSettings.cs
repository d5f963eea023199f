namespace FlameEdge.Collaborative.Significance;

/// <summary>The settings with which a helper extracts knowledge from its network. The defaults suit common data.</summary>
public sealed record ExtractionSettings
{
    /// <summary>The criterion that ranks the units.</summary>
    public ISignificance Significance { get; init; } = new TaylorSignificance();

    /// <summary>The number of units to keep in each dense hidden layer. Layers beyond the list keep an eighth.</summary>
    public IReadOnlyList<int> Units { get; init; } = [8, 4];

    /// <summary>The number of channels to keep in each convolution. Convolutions beyond the list keep an eighth.</summary>
    public IReadOnlyList<int> Channels { get; init; } = [3, 6];

    /// <summary>The size limit for the weights of one class, in bytes.</summary>
    public int BudgetBytes { get; init; } = 64 << 10;

    /// <summary>The share of an own network's parameters whose changes a patch holds, if they fit <see cref="BudgetBytes"/>.</summary>
    public double Share { get; init; } = 0.1;

    /// <summary>
    /// The maximum number of rows of the class to use; other classes give three times as many. Only distinct rows are kept, because repeats
    /// would train the specialist on few rows.
    /// </summary>
    public int Examples { get; init; } = 240;

    /// <summary>The number of passes over the examples that repair an extracted specialist.</summary>
    public int RepairEpochs { get; init; } = 40;

    /// <summary>The number of single weights to keep, each with its index, in place of whole units. 0 keeps whole units.</summary>
    public int ScatteredWeights { get; init; }

    /// <summary>The maximum number of values that a refresh changes in a target's specialist.</summary>
    public int RefreshedValues { get; init; } = 96;

    /// <summary>Hidden weights sent as deltas against a common ancestor; 0 for none.</summary>
    public int AlignedDeltas { get; init; }
}
