using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Drift;

/// <summary>
/// Decides which classes a site asks for, and records the helpers that it tried (our design). A class is requested once in fifty batches,
/// or at once from the next helper if help was rejected.
/// </summary>
internal sealed class DemandBook(CanoeSettings settings, int classCount) : IRemembered
{
    /// <summary>A class with fewer stored rows than this counts as new.</summary>
    public const int KnownFrom = 12;

    private const int Hysteresis = 50;
    private const int Window = 4;
    private const int OpenBatches = 30;
    private const int BorrowEvery = 500;
    private readonly long[] _asked = [.. Enumerable.Repeat(long.MinValue / 2, classCount)];
    private readonly long[] _appeared = [.. Enumerable.Repeat(long.MinValue / 2, classCount)];
    private readonly Dictionary<int, long> _pending = [];
    private readonly HashSet<string>[] _tried =
    [
        .. Enumerable.Range(0, classCount).Select(_ => new HashSet<string>(StringComparer.Ordinal)),
    ];
    private readonly int[] _refused = new int[classCount];
    private readonly HashSet<int> _again = [];
    private readonly HashSet<int> _unhelped = [];
    private long _batch;
    private long _alarm = long.MinValue / 2;
    private long _borrowed = long.MinValue / 2;

    /// <summary>Counts the distinct rows of a class. If it is set, a class with few rows is requested once, whatever its age.</summary>
    internal Func<int, long>? DistinctRows { get; init; }

    /// <summary>True within <see cref="CanoeSettings.AloneBatches"/> batches after a new label.</summary>
    public bool IsHurried => _batch - _appeared.Max() < settings.AloneBatches;

    /// <summary>True if there was no new label and no alarm for <see cref="CanoeSettings.AloneBatches"/> batches.</summary>
    public bool IsSettled => _batch - Math.Max(_appeared.Max(), _alarm) >= settings.AloneBatches;

    /// <summary>True for a class that was new within <see cref="CanoeSettings.AloneBatches"/> batches.</summary>
    public bool IsOpen(int label) => _batch - _appeared[label] < settings.AloneBatches;

    /// <summary>
    /// New classes that are not learned for a while, because help is expected. The wait ends once the help of two helpers was rejected.
    /// </summary>
    public IReadOnlySet<int> Frozen =>
        _pending.Keys.Where(label => _refused[label] <= 1 && _batch - _appeared[label] < settings.FreezeBatches).ToHashSet();

    /// <summary>True while a first or second helper may still answer.</summary>
    public bool IsHopeful => _pending.Keys.Any(label => _refused[label] <= 1);

    /// <summary>Helpers that have been asked for a class.</summary>
    public IReadOnlyCollection<string> Tried(int label) => _tried[label];

    /// <summary>The helpers whose help for any class was rejected.</summary>
    internal IEnumerable<string> AllTried => _tried.SelectMany(static helpers => helpers).Distinct(StringComparer.Ordinal);

    /// <summary>
    /// Begins a batch and records its new classes. <paramref name="storedBefore"/> returns the number of rows stored for a class so far.
    /// </summary>
    public void Begin(ReadOnlySpan<int> labels, Func<int, long> storedBefore, bool alarm)
    {
        _batch++;
        if (alarm)
        {
            _alarm = _batch;
        }

        foreach (var label in labels)
        {
            if (storedBefore(label) < KnownFrom && _appeared[label] < 0)
            {
                _appeared[label] = _batch;
            }
        }
    }

    /// <summary>Returns the classes to ask for now, and marks them as pending.</summary>
    /// <param name="recent">The last batches.</param>
    /// <param name="isServed">True for a class that has a specialist already.</param>
    public IReadOnlyList<int> Ask(RecentBatches recent, Func<int, bool> isServed)
    {
        foreach (var (label, since) in _pending.ToArray())
        {
            if (_batch - since >= settings.RequestTimeoutBatches)
            {
                _pending.Remove(label);
                _again.Add(label);
            }
        }

        int[] wanted =
        [
            .. Askable.Where(label =>
                !_pending.ContainsKey(label)
                && !isServed(label)
                && (_again.Contains(label) || (_batch - _asked[label] >= Hysteresis && IsWanted(label, recent)))
            ),
        ];
        foreach (var label in wanted)
        {
            _again.Remove(label);
            _asked[label] = _batch;
            _pending[label] = _batch;
        }

        return wanted;
    }

    /// <summary>
    /// Returns the classes to ask for if no labels show what is new. These are classes with almost no stored rows, each once in fifty
    /// batches.
    /// </summary>
    public IReadOnlyList<int> AskUnseen(Func<int, long> stored)
    {
        int[] unseen =
        [
            .. Askable.Where(label => stored(label) < KnownFrom && !_pending.ContainsKey(label) && _batch - _asked[label] >= Hysteresis),
        ];
        foreach (var label in unseen)
        {
            _asked[label] = _batch;
        }

        return unseen;
    }

    /// <summary>
    /// Returns the classes whose specialist needs a refresh soon after an alarm. Their recall is below one half, and they were not
    /// requested in the last fifty batches.
    /// </summary>
    public IReadOnlyList<int> AskRefresh(RecentBatches recent, Func<int, bool> isServed)
    {
        int[] stale =
        [
            .. Askable.Where(label =>
                settings.AsksToRefresh
                && isServed(label)
                && _batch - _asked[label] >= Hysteresis
                && _batch - _alarm < Window
                && recent.Seen(label) >= 4
                && recent.Recall(label) < 0.5
            ),
        ];
        foreach (var label in stale)
        {
            _asked[label] = _batch;
        }

        return stale;
    }

    /// <summary>
    /// True if the site should ask for a whole model. The error on known classes must have risen soon after an alarm. True at most once in
    /// 500 batches.
    /// </summary>
    public bool AskModel(bool isBroad)
    {
        if (!isBroad || _batch - _alarm > Window || _batch - _borrowed < BorrowEvery)
        {
            return false;
        }

        _borrowed = _batch;
        return true;
    }

    /// <summary>Ends the request for a class, because help has arrived.</summary>
    public void Close(int label)
    {
        _pending.Remove(label);
        _unhelped.Remove(label);
    }

    /// <summary>
    /// Ends the request for a class, because no site can help now. A directory that keeps open requests may find help later.
    /// </summary>
    public void GiveUp(int label)
    {
        _pending.Remove(label);
        _unhelped.Add(label);
    }

    /// <summary>
    /// Records that a helper's knowledge of a class was rejected. The next helper is asked at once, and this one is not asked again.
    /// </summary>
    public void Retry(int label, string helper)
    {
        _pending.Remove(label);
        _refused[label]++;
        _tried[label].Add(helper);
        _again.Add(label);
    }

    /// <summary>Asks for a class again, and any helper may answer.</summary>
    internal void Repeat(int label)
    {
        _pending.Remove(label);
        _again.Add(label);
    }

    /// <summary>Allows a helper to be asked for every class again.</summary>
    internal void Forget(string helper)
    {
        for (var label = 0; label < classCount; label++)
        {
            if (_tried[label].Remove(helper))
            {
                _refused[label] = Math.Min(_refused[label], _tried[label].Count);
            }
        }
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Whole(classCount);
        for (var label = 0; label < classCount; label++)
        {
            writer.Long(_asked[label]);
            writer.Long(_appeared[label]);
            writer.Whole(_refused[label]);
            writer.Items(_tried[label], writer.Text);
        }

        writer.Wholes([.. _pending.Keys.Union(_again).Union(_unhelped)]);
        writer.Long(_batch);
        writer.Long(_alarm);
        writer.Long(_borrowed);
    }

    // Helpers do not know about the restart, so pending and unanswered requests are sent again.
    void IRemembered.Read(SnapshotReader reader)
    {
        SnapshotReader.Require(reader.Whole() == classCount, "it has other classes");
        for (var label = 0; label < classCount; label++)
        {
            (_asked[label], _appeared[label], _refused[label]) = (reader.Long(), reader.Long(), reader.Whole());
            _tried[label].Clear();
            _tried[label].UnionWith(reader.Items(reader.Text));
        }

        _pending.Clear();
        _unhelped.Clear();
        _again.Clear();
        _again.UnionWith(reader.Wholes());
        (_batch, _alarm, _borrowed) = (reader.Long(), reader.Long(), reader.Long());
    }

    // The first class of a live site is its own healthy state, which no neighbour knows better.
    private IEnumerable<int> Askable => Enumerable.Range(0, classCount).Skip(settings.IsLive ? 1 : 0);

    private bool IsWanted(int label, RecentBatches recent)
    {
        if (recent.Seen(label) >= 1 && _batch - _appeared[label] < Window)
        {
            return true;
        }

        // Such a class appeared while the site could not ask, as in the warm-up.
        if (_asked[label] < 0 && DistinctRows?.Invoke(label) is > 0 and < KnownFrom)
        {
            return true;
        }

        return settings.AsksForDipped
            && _batch - _alarm < Window
            && _batch - _appeared.Max() < OpenBatches
            && recent.Seen(label) >= 4
            && recent.Recall(label) < 0.5;
    }
}
