namespace FlameEdge.Topology;

/// <summary>The copies of a dataset's rows that a gateway keeps for the next runs of a repeating job. They never leave it.</summary>
/// <param name="Meaning">What the labels and values mean. Copies with another meaning are not used.</param>
/// <param name="Rows">The number of rows that the files had when they were last read.</param>
/// <param name="Removed">The classes that people have removed from the files, or corrected to others.</param>
internal sealed record RowCopies(string Meaning, int Rows, ClassCopies[] Classes, string[] Removed)
{
    /// <summary>The rows that a gateway keeps of each class, also of telemetry. Few faults are learned better from more.</summary>
    public const int OfClass = 200;

    /// <summary>The unit of each column that has one; null for none.</summary>
    public IReadOnlyDictionary<string, string>? Units { get; init; }

    /// <summary>The copies before a job's first run.</summary>
    public static RowCopies None { get; } = new(string.Empty, 0, [], []);
}

/// <summary>The copies of one class, the oldest first.</summary>
/// <param name="Label">The class's number, which counts if labels are numbers or bands.</param>
/// <param name="Columns">The name of each value of a row.</param>
internal sealed record ClassCopies(string Name, int Label, string[] Columns, KeptRow[] Rows);

/// <summary>One copied row.</summary>
/// <param name="Values">Its features before they are standardized; NaN for a missing one.</param>
/// <param name="Place">Its place among the rows that were last read; null if they did not have it.</param>
/// <param name="Measured">The value that its label is a band of; null without bands.</param>
internal sealed record KeptRow(float[] Values, int? Place = null, double? Measured = null);
