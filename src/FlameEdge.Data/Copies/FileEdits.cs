using FlameEdge.Topology;

namespace FlameEdge.Data.Copies;

/// <summary>Finds copies in the present files by their values, to tell people's corrections from a log that has moved on.</summary>
internal sealed class FileEdits
{
    // Coarse values also occur in another month's log, but not nearly all rows of a class.
    private const int LeastFound = 20;
    private const double LeastShareFound = 0.95;

    private readonly PresentRows _present;
    private readonly int _formerCount;
    private readonly Dictionary<float[], Found> _found = new(new SameValues());

    // Copies of the classes that the files still have, in their former order.
    private readonly KeptRow[] _neighbours;

    /// <param name="copies">The copies, with the present columns.</param>
    /// <param name="formerCount">The number of rows that the files had.</param>
    /// <param name="isLacking">True for a class that the files lack.</param>
    public FileEdits(PresentRows present, IReadOnlyList<ClassCopies> copies, int formerCount, Func<ClassCopies, bool> isLacking)
    {
        _present = present;
        _formerCount = formerCount;
        foreach (var row in copies.SelectMany(static ofClass => ofClass.Rows))
        {
            _found.TryAdd(row.Values, new());
        }

        for (var place = 0; place < present.Count; place++)
        {
            ReadingBudget.Current.ThrowIfStopped();
            _found.GetValueOrDefault(present.At(place).Values)?.Add(place);
        }

        AreOfSameFiles = copies.Any(IsStillThere);
        var kept = copies.Where(ofClass => !isLacking(ofClass)).SelectMany(static ofClass => ofClass.Rows);
        _neighbours = [.. kept.Where(row => row.Place is not null && _found[row.Values].Count <= 1).OrderBy(static row => row.Place)];
    }

    /// <summary>True if the files still have the rows from which the copies were made, and so were edited and not replaced.</summary>
    public bool AreOfSameFiles { get; }

    /// <summary>True if the files have a row with these values. Its label is newer than the copy's.</summary>
    public bool Has(KeptRow row) => _found[row.Values].Count > 0;

    /// <summary>True if the row is gone, but the rows around it are still there.</summary>
    public bool WasDeleted(KeptRow row)
    {
        if (!AreOfSameFiles || row.Place is null)
        {
            return false;
        }

        var before = Array.FindLast(_neighbours, other => other.Place < row.Place);
        var after = Array.Find(_neighbours, other => other.Place > row.Place);

        // A log of fixed length loses rows at one end, and gains rows at the other.
        return (before, after) switch
        {
            ({ }, { }) => Has(before) && Has(after),
            (null, { }) => Has(after) && _present.Count - _found[after.Values].Place <= _formerCount - after.Place,
            ({ }, null) => Has(before) && _found[before.Values].Place <= before.Place,
            _ => false,
        };
    }

    // Values that occur several times, such as those of a machine at rest, show nothing.
    private bool IsStillThere(ClassCopies ofClass)
    {
        var counts = ofClass
            .Rows.Select(static row => row.Values)
            .Distinct(_found.Comparer)
            .Select(values => _found[values].Count)
            .ToList();
        var once = counts.Count(static count => count == 1);
        return once >= LeastFound && once >= LeastShareFound * counts.Count(static count => count <= 1);
    }

    private sealed class Found
    {
        public int Count { get; private set; }

        public int Place { get; private set; }

        public void Add(int place) => (Count, Place) = (Count + 1, place);
    }

    private sealed class SameValues : IEqualityComparer<float[]>
    {
        public bool Equals(float[]? x, float[]? y) => x.AsSpan().SequenceEqual(y);

        public int GetHashCode(float[] values) => values.Aggregate(0, HashCode.Combine);
    }
}
