namespace FlameEdge.Topology;

/// <summary>How files become rows. A run and its model keep the rules that the run began with.</summary>
/// <remarks>The default value is <see cref="Current"/>. <c>ReadingRules.Of</c> gives those of a run's description.</remarks>
/// <param name="Missing">The revisions that came after the run began.</param>
internal readonly record struct ReadingRules(ReaderRevisions Missing)
{
    /// <summary>The rules of a new run.</summary>
    public static ReadingRules Current => default;

    /// <summary>True if yes and no are numbers, not texts.</summary>
    public bool ReadsYesNo => Has(ReaderRevisions.Tables);

    /// <summary>True if names are compared in their composed Unicode form, not as they are written.</summary>
    public bool ComposesNames => Has(ReaderRevisions.Tables);

    /// <summary>True if a time may have any known form, and its whole column decides which.</summary>
    public bool ReadsAllTimeForms => Has(ReaderRevisions.Tables);

    /// <summary>True if the rows of a forecast are split into series, and put in the order of their times.</summary>
    public bool SortsByTime => Has(ReaderRevisions.Tables);

    /// <summary>True if failed reads set no scale, and rows with such a label are left out.</summary>
    public bool SkipsFailedReads => Has(ReaderRevisions.FailedReads);

    /// <summary>True if a line that begins with a word such as "Total" is no row.</summary>
    public bool SkipsTotals => Has(ReaderRevisions.FailedReads);

    /// <summary>True if a row with such a word is left out if it holds the sums of the rows above it.</summary>
    public bool SkipsSumRows => Has(ReaderRevisions.FailedReads | ReaderRevisions.Tables);

    /// <summary>True if whole recordings or the files of a folder <c>test</c> are held out, not the last rows of each class.</summary>
    public bool HoldsOutWholeFiles => Has(ReaderRevisions.WholeFiles);

    /// <summary>True if pictures are shrunk as Pillow does it. Otherwise the last block of pixels counts in full.</summary>
    public bool ShrinksLikePillow => Has(ReaderRevisions.WholeFiles);

    /// <summary>True if an autoencoder of pixels or sound leaves out the classes that a folder <c>train</c> lacks.</summary>
    public bool SkipsUnusualFiles => Has(ReaderRevisions.UsualFiles);

    /// <summary>These rules without those for folders. A table's description has none, and its files are then parsed only once.</summary>
    public ReadingRules ForTables => new(Missing & (ReaderRevisions.Tables | ReaderRevisions.FailedReads));

    /// <summary>The part of a cache key that differs whenever the rules do.</summary>
    public int Key => (int)Missing;

    private bool Has(ReaderRevisions revisions) => (Missing & revisions) == ReaderRevisions.None;
}
