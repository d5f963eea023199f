using FlameEdge.Collaborative.Live;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>Reports a class without labels as soon as a borrowed model names it in many of the last 50 rows.</summary>
/// <param name="confidence">How sure the model must be.</param>
/// <param name="least">In so many rows.</param>
/// <param name="classCount">How many classes there are.</param>
internal sealed class NewClassWatch(double confidence, int least, int classCount)
{
    /// <summary>The rows that it looks at.</summary>
    public const int Recent = 50;

    private const int Pause = 1000;
    private readonly Queue<int> _recent = new();
    private readonly int[] _named = new int[classCount];
    private readonly int[] _quietUntil = new int[classCount];

    /// <summary>The class that it reports at this row; null for none.</summary>
    public int? Add(int row, Naming naming, IReadOnlySet<int> known)
    {
        var name = naming.BorrowedConfidence >= confidence ? naming.By.Borrowed : -1;
        _recent.Enqueue(name);
        Count(name, 1);
        if (_recent.Count > Recent)
        {
            Count(_recent.Dequeue(), -1);
        }

        if (name < 0 || known.Contains(name) || _named[name] < least || row < _quietUntil[name])
        {
            return null;
        }

        _quietUntil[name] = row + Pause;
        return name;
    }

    private void Count(int name, int by)
    {
        if (name >= 0)
        {
            _named[name] += by;
        }
    }
}
