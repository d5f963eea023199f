using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Relative;
using FlameEdge.Collaborative.Streams;
using FlameEdge.JobFile.Reading;
using FlameEdge.Telemetry;
using FlameEdge.Waiting;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// Connects a telemetry dataset to a live site. Each window is classified at once, and labelled ones are queued until a batch is due.
/// Thread-safe.
/// </summary>
/// <param name="job">The site's job.</param>
/// <param name="rows">Makes rows of windows.</param>
/// <param name="site">Classifies and learns the rows.</param>
internal sealed class LiveRows(string job, RowMaker rows, SharedSite site, TimeProvider time) : IWindowLearner
{
    private const int MaxWaiting = 4096;
    private const int RowsOfBatch = 16;
    private const float SureOfHint = 0.8f;

    // The longest time that a labelled row waits for more rows to fill its batch.
    private static readonly TimeSpan s_longestWait = TimeSpan.FromMinutes(1);

    // A monitor looks for its model every ten seconds.
    private static readonly TimeSpan s_monitorComesWithin = TimeSpan.FromSeconds(30);
    private readonly Lock _gate = new();
    private readonly Queue<(float[] Row, int Label, long Since)> _waiting = [];
    private readonly Dictionary<string, int> _answered = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _learned = new(StringComparer.Ordinal);
    private readonly Queue<(string Class, int Number, long Rows)> _unlearned = [];
    private long _enqueued;
    private int _hurried;
    private volatile bool _hasAnswers;
    private long? _unwatchedSince;
    private (string Device, float[] Window, Naming Naming)? _last;

    /// <inheritdoc/>
    public string Job => job;

    /// <inheritdoc/>
    public IReadOnlyList<string> Classes => [.. site.Classes.Known.Where(static name => name.Length > 0)];

    /// <summary>The reason why windows cannot be used, or null if they can.</summary>
    public string? Fault =>
        rows.Fault
        ?? (site.Classes.Unplaced is { } name ? $"there is no room for the class '{name}' beside {string.Join(", ", Classes)}" : null);

    /// <summary>True if windows have come for a while, and no monitor has asked for their class.</summary>
    public bool IsUnwatched { get; private set; }

    /// <summary>True if the dataset's healthy class is that of the job. Only then are the job's other classes faults here.</summary>
    public bool SharesFirstClass { get; private set; }

    /// <summary>Returns the name that messages use for a neighbouring worker's agent.</summary>
    public Func<string, string> AgentOf { get; init; } = static worker => worker;

    /// <summary>Bytes that came from neighbours today.</summary>
    public Func<long> BytesToday { get; init; } = static () => 0;

    /// <summary>
    /// For each class, the number of the last answer whose rows have all been taken. Later answers are delivered again after a restart.
    /// </summary>
    public IReadOnlyDictionary<string, int> Learned
    {
        get
        {
            lock (_gate)
            {
                while (_unlearned.TryPeek(out var answer) && answer.Rows <= _enqueued - _waiting.Count)
                {
                    _learned[answer.Class] = answer.Number;
                    _unlearned.Dequeue();
                }

                return new Dictionary<string, int>(_learned, StringComparer.Ordinal);
            }
        }
    }

    /// <inheritdoc/>
    public LearnerFigures? Figures =>
        site.Judged is { Of: > 0 } judged
            ? new(judged.Of, judged.Right, judged.Alone, [.. site.Lenders.Select(AgentOf)], BytesToday())
            : null;

    /// <summary>Rows with a label that wait for their batch.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count;
            }
        }
    }

    /// <summary>True if a batch is due: sixteen rows wait, a row has waited a minute, or an answer has arrived.</summary>
    public bool IsDue
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count >= RowsOfBatch
                    || _hurried > 0
                    || (_waiting.TryPeek(out var oldest) && time.GetElapsedTime(oldest.Since) >= s_longestWait);
            }
        }
    }

    /// <summary>Restores the numbers of the answers that an earlier run has learned.</summary>
    public void Restore(IReadOnlyDictionary<string, int> known)
    {
        lock (_gate)
        {
            foreach (var (name, number) in known)
            {
                _answered[name] = _learned[name] = number;
            }
        }
    }

    /// <summary>The batch that is due; null for none.</summary>
    public Batch? Take()
    {
        if (!IsDue)
        {
            return null;
        }

        lock (_gate)
        {
            List<(float[] Row, int Label, long Since)> taken = [];
            while (taken.Count < RowsOfBatch && _waiting.TryDequeue(out var next))
            {
                taken.Add(next);
            }

            _hurried = Math.Max(0, _hurried - taken.Count);
            return new(taken.SelectMany(static one => one.Row).ToArray(), taken.Select(static one => one.Label).ToArray());
        }
    }

    /// <inheritdoc/>
    public void Begin(RowForm form)
    {
        lock (_gate)
        {
            rows.Begin(form);
        }
    }

    /// <inheritdoc/>
    public void AddClasses(IReadOnlyList<string> names)
    {
        site.Classes.Add(names.Skip(1));
        SharesFirstClass = names is [var first, ..] && ComposedText.Of(first) == ComposedText.Of(Classes[0]);
    }

    /// <inheritdoc/>
    public void See(string device, float[] window)
    {
        if (RowOf(window) is { } row)
        {
            var naming = site.See(row, Measured(device, window));
            lock (_gate)
            {
                _last = (device, window, naming);
                _unwatchedSince ??= time.GetTimestamp();
                IsUnwatched = time.GetElapsedTime(_unwatchedSince.Value) >= s_monitorComesWithin;
            }
        }
    }

    /// <inheritdoc/>
    public NamedClass? Name(string? device, ReadOnlySpan<float> window)
    {
        (string Device, float[] Window, Naming Naming)? seen;
        lock (_gate)
        {
            seen = _last;
            _unwatchedSince = null;
        }

        // Compare the bits, because a missing value (NaN) is not equal to itself. A monitor appends the operating point.
        if (
            seen is { } known
            && known.Device == device
            && MemoryMarshal.AsBytes(window).StartsWith(MemoryMarshal.AsBytes(known.Window.AsSpan()))
        )
        {
            return Shown(known.Naming);
        }

        return RowOf(window) is { } row ? Shown(site.Classify(row, Measured(device, window))) : null;
    }

    /// <inheritdoc/>
    public void Learn(string? device, float[] window, string name)
    {
        lock (_gate)
        {
            Wait(window, name);
        }

        if (site.Classes.Find(name) is { } label && Measured(device, window) is { } row)
        {
            site.WithRelative(relative => relative.Add(label, row));
        }
    }

    /// <inheritdoc/>
    public void Learn(IReadOnlyList<AnsweredWindows> answers)
    {
        lock (_gate)
        {
            foreach (var answer in answers.Where(answer => answer.Number > _answered.GetValueOrDefault(answer.Class)))
            {
                _answered[answer.Class] = answer.Number;
                _hurried += answer.Windows.Count(window => Wait(window, answer.Class));
                _hurried = Math.Min(_hurried, _waiting.Count);
                _unlearned.Enqueue((answer.Class, answer.Number, _enqueued));
            }
        }

        var all =
            from answer in answers
            let label = site.Classes.Find(answer.Class) ?? -1
            from row in Measured(answer.Device, answer.Windows)
            select (Label: label, Row: row);
        var byClass = all.ToLookup(static one => one.Label, static one => one.Row);
        site.WithRelative(relative => relative.SetAnswers(byClass));
        DropWaiting(site.WithCorrections(corrections => corrections.ForgetTakenBack(byClass.Contains)));
        _hasAnswers = true;
    }

    /// <inheritdoc/>
    public void Correct(LabelCorrections corrections)
    {
        _hasAnswers = false;
        DropWaiting(site.WithCorrections(own => own.Follow(corrections)));
    }

    /// <inheritdoc/>
    public bool MayName(string name) =>
        site.WithCorrections(corrections => !_hasAnswers || site.Classes.LabelOf(name) is not { } label || corrections.MayName(label));

    /// <inheritdoc/>
    public void SetUsual(string device, IReadOnlyList<UsualWindow>? windows)
    {
        List<UsualWindow>? usual = windows is null
            ? null
            :
            [
                .. from window in windows
                let row = Measured(device, window.Values)
                where row is not null
                select window with
                {
                    Values = row.Values,
                },
            ];
        site.WithRelative(relative => relative.SetUsual(device, usual));
    }

    /// <inheritdoc/>
    public void SetRaces(IReadOnlyDictionary<string, Race> races) => site.WithRelative(relative => relative.Races = races);

    /// <inheritdoc/>
    public void Judge(string device, string name, ClassJudgement judgement, IReadOnlyList<float[]> windows)
    {
        if (site.Classes.Find(name) is { } label and > 0)
        {
            float[][] values = [.. Measured(device, windows).Select(static row => row.Values)];
            site.WithRelative(relative => relative.Judge(device, label, judgement, values));
        }
    }

    private void DropWaiting(List<int> labels)
    {
        lock (_gate)
        {
            var kept = _waiting.Where(one => !labels.Contains(one.Label)).ToList();
            _waiting.Clear();
            kept.ForEach(_waiting.Enqueue);
            _hurried = Math.Min(_hurried, _waiting.Count);
        }
    }

    private NamedClass? Shown(Naming naming)
    {
        // A spare output has no class, so there is no prediction to show.
        if (site.Classes.NameOf(naming.Class) is not { } name)
        {
            return null;
        }

        var isLent = naming.IsNew && naming.Class == naming.By.Borrowed && naming.Relative?.Decides.Contains(true) != true;
        return new(name, naming.Confidence, naming.From is { } neighbour ? AgentOf(neighbour) : null, naming.IsGuess || isLent)
        {
            Hint = HintOf(naming),
            IsRelative = naming.Relative is not null,
            Resemblance = naming is { KnownFrom: { } helper, Relative.FaultyPart: { } row }
                ? new(AgentOf(helper), MovedValues.Of(rows.Names, row, rows.RateHz)) { Race = naming.Relative.Race }
                : null,
        };
    }

    private NeighbourHint? HintOf(Naming naming)
    {
        var hint = naming switch
        {
            { Relative.Hint: var (label, answer, from) } => (label, Logits.Sigmoid(answer), from),
            { IsNew: true, BorrowedConfidence: >= SureOfHint, Helper: { } lender }
                when naming.Relative?.Decides[naming.By.Borrowed] != true => (naming.By.Borrowed, naming.BorrowedConfidence, lender),
            _ => default((int Label, float Confidence, string Helper)?),
        };
        return hint is { } found && site.Classes.NameOf(found.Label) is { } name
            ? new(name, found.Confidence, AgentOf(found.Helper))
            {
                IsRelative = naming.Relative?.Hint is not null,
                Race = naming.Relative?.HintRace ?? Race.None,
            }
            : null;
    }

    private DeviceRow? Measured(string? device, ReadOnlySpan<float> window)
    {
        lock (_gate)
        {
            return rows.ValuesOf(window) is { } values ? new(device, values) : null;
        }
    }

    private IEnumerable<DeviceRow> Measured(string device, IReadOnlyList<float[]> windows) =>
        windows.Select(window => Measured(device, window.AsSpan())).OfType<DeviceRow>();

    private float[]? RowOf(ReadOnlySpan<float> window)
    {
        lock (_gate)
        {
            return rows.Of(window);
        }
    }

    // Queues a labelled row. Returns false if the row cannot be learned.
    private bool Wait(float[] window, string name)
    {
        if (site.Classes.Find(name) is not { } label || rows.Of(window) is not { } row)
        {
            return false;
        }

        _waiting.Enqueue((row, label, time.GetTimestamp()));
        _enqueued++;
        if (_waiting.Count > MaxWaiting)
        {
            _waiting.Dequeue();
            Queues.CountDrop("labelled rows");
        }

        return true;
    }
}
