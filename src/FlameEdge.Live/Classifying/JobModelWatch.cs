using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Live.Classifying;

/// <summary>
/// Follows the models of a job. The first is used at once. Each later one is on trial for a day, and replaces the current one only if it is
/// no worse. A model that was taken back goes at once, and the offered one then counts as the first. While the fleet waits for votes, a
/// trial ends only with a comparison.
/// </summary>
/// <param name="dataset">The dataset whose windows are classified.</param>
/// <param name="name">The model as the configuration names it.</param>
/// <param name="models">Provides the model files.</param>
/// <param name="open">Opens a file for the dataset's windows.</param>
/// <param name="judge">Compares the second model with the first.</param>
internal sealed class JobModelWatch(
    string dataset,
    LearnedModelName name,
    JobModels models,
    Func<byte[], string, IWindowClassifier> open,
    Func<IWindowClassifier, IWindowClassifier, CancellationToken, Task<TrialOutcome>> judge,
    TimeProvider time
) : IModelWatch
{
    /// <summary>How long a new model is tried.</summary>
    public static readonly TimeSpan Trial = TimeSpan.FromDays(1);

    // A comparison opens two models and reads the history.
    private static readonly TimeSpan s_nextComparison = TimeSpan.FromHours(1);

    // Models that were made for other windows. They may fit after the dataset's settings change.
    private readonly HashSet<string> _unfit = new(StringComparer.Ordinal);
    private ModelMemory? _memory;
    private string? _opened;
    private bool _isMissingReported;
    private bool _namesOneClass;
    private string? _takenBack;
    private (string Hash, long At)? _undecided;

    /// <inheritdoc/>
    public bool HasLeftModel { get; private set; }

    /// <summary>The SHA-256 of the model on trial; null for none.</summary>
    public string? Tried => _memory?.Trial?.Hash;

    // Null unless the offered model is on trial in the fleet.
    private string? FleetsCurrent => models.CurrentOfTrials?.GetValueOrDefault(name.ToString());

    private string? Refusal => models.Refusals?.GetValueOrDefault(name.ToString());

    /// <inheritdoc/>
    public void Again() => _opened = null;

    /// <inheritdoc/>
    public LiveModel Describe(LiveModel description) =>
        _memory is null
            ? description
            : description with
            {
                Model = _memory.Current is { } current ? NameOf(current) : description.Model,
                Refused = Refusal ?? description.Refused ?? (OfferedButRefused(_memory) is { } verdict ? TextOf(verdict) : null),
                Waiting =
                    _memory.Current is not null || name.Version is not null || Refusal is not null ? null
                    : _takenBack is { } left ? $"{NameOf(left)} was withdrawn, and no other model of '{name}' is ready here yet"
                    : $"there is no model of '{name}' yet: it comes when the job has completed, or while it learns here",
                Previous = _memory.Previous is { } previous ? NameOf(previous) : null,
                Trial = _memory.Trial is { } trial ? Describe(trial) : null,
                Verdicts = [.. _memory.Verdicts.Append(OfferedButRefused(_memory)).OfType<StoredVerdict>().Distinct().Select(Describe)],
            };

    /// <summary>Opens the model on trial; null if there is none, or it cannot be used. The end of the trial reports why.</summary>
    public async Task<IWindowClassifier?> OpenTriedAsync(CancellationToken cancellationToken)
    {
        if (Tried is not { } hash || _unfit.Contains(hash) || await models.ReadAsync(hash, cancellationToken) is not { } file)
        {
            return null;
        }

        try
        {
            return await Task.Run(() => open(file, NameOf(hash)), cancellationToken);
        }
        catch (ModelMismatchException)
        {
            _unfit.Add(hash);
            return null;
        }
    }

    /// <inheritdoc/>
    public async Task<IWindowClassifier?> PollAsync(CancellationToken cancellationToken)
    {
        HasLeftModel = false;
        _memory ??= await models.RecallAsync(dataset, name.ToString(), cancellationToken);
        await ForgetWithdrawnAsync(_memory, cancellationToken);
        if (_memory.Current is { } current && _opened != current)
        {
            if (!_unfit.Contains(current) && await OpenAsync(current, cancellationToken) is { } model)
            {
                _namesOneClass = model.Classes.Count == 1;
                return model;
            }

            _memory = _memory with { Current = null }; // Its file is damaged, or made for other windows.
        }

        var newest = models.NewestOf(name.ToString())
            ?? (name.Version is { } version ? await models.FindAsync(version, cancellationToken) : null);
        newest = newest is not null && models.IsWithdrawn(name, newest) ? null : newest;
        if (newest is not null && newest == _memory.Current)
        {
            await DropTrialAsync(cancellationToken);
            return null;
        }

        return _memory switch
        {
            { Current: null } when newest is null => _isMissingReported || name.Version is null || Refusal is not null
                ? null
                : throw Missing(),
            { Current: null } => await SwitchAsync(FirstOf(newest), null, cancellationToken),
            // Any model is better than one that knows a single class.
            _ when _namesOneClass && newest is not null => await SwitchAsync(
                newest,
                new(newest, true, 0, "the former model knew only one class"),
                cancellationToken
            ),
            // A trial that waits for windows gives way to a newer model.
            { Trial: { } trial, Current: { } used } when newest is null || newest == trial.Hash || _undecided?.Hash != trial.Hash =>
                await JudgeAsync(trial, used, cancellationToken),
            _ => newest is null ? null : await TryAsync(newest, cancellationToken),
        };
    }

    private string NameOf(string hash) => LearnedModelName.Of(name.Job, hash);

    private LiveTrial Describe(ModelTrial trial) =>
        new(NameOf(trial.Hash), trial.Until)
        {
            Waiting = _undecided?.Hash == trial.Hash ? "there are no windows on which the two models can be compared" : null,
        };

    // A retained message has no room for all reasons.
    private LiveVerdict Describe(StoredVerdict verdict) =>
        new(NameOf(verdict.Hash), verdict.Accepts, verdict.Windows)
        {
            Why = verdict.Hash == models.NewestOf(name.ToString()) ? verdict.Why : null,
        };

    private string TextOf(StoredVerdict refusal) => $"{NameOf(refusal.Hash)} was tried and is not used: {refusal.Why}";

    // The record has more refused models than verdicts, and that of 0.4.0 has no verdicts.
    private StoredVerdict? OfferedButRefused(ModelMemory memory) =>
        models.NewestOf(name.ToString()) is { } offered && memory.Left.Contains(offered)
            ? memory.Verdicts.FirstOrDefault(verdict => verdict.Hash == offered) ?? new(offered, false, 0, "it has failed an earlier trial")
            : null;

    // A monitor without a model begins with the job's current version, so that it can compare the one on trial.
    private string FirstOf(string offered)
    {
        if (FleetsCurrent is not { } current || _unfit.Contains(current))
        {
            return offered;
        }

        models.WantCurrent(name.ToString());
        return current;
    }

    private async Task ForgetWithdrawnAsync(ModelMemory memory, CancellationToken cancellationToken)
    {
        var withdrawn = memory.Needed.Concat(memory.Left).Where(hash => models.IsWithdrawn(name, hash)).ToList();
        if (withdrawn.Count == 0)
        {
            return;
        }

        // The model goes even if the disk stores nothing.
        _memory = memory.Without(withdrawn);
        HasLeftModel = _memory.Current != memory.Current;
        _takenBack = HasLeftModel ? memory.Current : _takenBack;
        await models.RememberAsync(dataset, _memory, cancellationToken);
    }

    private ModelMismatchException Missing()
    {
        _isMissingReported = true;
        return new($"the controller has no model '{name}': it keeps the last five versions of a job, which 'job show {name.Job}' lists");
    }

    private async Task<IWindowClassifier?> OpenAsync(string hash, CancellationToken cancellationToken)
    {
        if (await models.ReadAsync(hash, cancellationToken) is not { } file)
        {
            return null;
        }

        _opened = hash;
        try
        {
            return await Task.Run(() => open(file, NameOf(hash)), cancellationToken);
        }
        catch (ModelMismatchException)
        {
            _unfit.Add(hash);
            _opened = null;
            throw;
        }
    }

    private async Task<IWindowClassifier?> SwitchAsync(string hash, StoredVerdict? verdict, CancellationToken cancellationToken)
    {
        // Null while the file is being fetched.
        var model = _unfit.Contains(hash) ? null : await OpenAsync(hash, cancellationToken);
        if (model is not null)
        {
            _namesOneClass = model.Classes.Count == 1;
            _takenBack = null;
            var changed = _memory!.With(hash); // PollAsync has loaded the record.
            await RememberAsync(verdict is null ? changed : changed.With(verdict), cancellationToken);
        }

        return model;
    }

    private async Task<IWindowClassifier?> TryAsync(string newest, CancellationToken cancellationToken)
    {
        // PollAsync has loaded the record, so it is not null.
        if (!_memory!.Left.Contains(newest) && !_unfit.Contains(newest) && await models.ReadAsync(newest, cancellationToken) is not null)
        {
            _undecided = null;
            await RememberAsync(_memory with { Trial = new(newest, time.GetUtcNow() + Trial) }, cancellationToken);
        }

        return null;
    }

    private async Task<IWindowClassifier?> JudgeAsync(ModelTrial trial, string current, CancellationToken cancellationToken)
    {
        // Without a task, the agent does not know yet whether the fleet waits for its vote.
        var needsWindows = FleetsCurrent is not null || models.NewestOf(name.ToString()) is null;
        var isWaiting = _undecided is var (hash, at) && hash == trial.Hash && time.GetElapsedTime(at) < s_nextComparison;
        if (time.GetUtcNow() < trial.Until || (needsWindows && isWaiting))
        {
            return null;
        }

        var memory = _memory!; // PollAsync has loaded the record.
        var (tried, (fault, windows)) = await CompareAsync(trial.Hash, current, cancellationToken);
        var verdict = new StoredVerdict(trial.Hash, fault is null, windows, fault);
        _undecided = fault is null && windows == 0 && needsWindows ? (trial.Hash, time.GetTimestamp()) : null;
        if (fault is null && _undecided is null)
        {
            _opened = trial.Hash;
            await RememberAsync(windows > 0 ? memory.With(trial.Hash).With(verdict) : memory.With(trial.Hash), cancellationToken);
            return tried;
        }

        tried?.Dispose();
        _opened = current;
        if (fault is null)
        {
            return null;
        }

        await RememberAsync(memory.WithoutTrial().With(verdict), cancellationToken);
        throw new ModelMismatchException(TextOf(verdict));
    }

    private async Task<(IWindowClassifier? Tried, TrialOutcome Outcome)> CompareAsync(
        string hash,
        string current,
        CancellationToken cancellationToken
    )
    {
        IWindowClassifier? tried = null;
        try
        {
            tried = await OpenAsync(hash, cancellationToken);
            using var used = await OpenAsync(current, cancellationToken);
            return (tried, tried is null || used is null ? new("its file is damaged", 0) : await judge(used, tried, cancellationToken));
        }
        catch (ModelMismatchException exception)
        {
            return (tried, new(exception.Message, 0));
        }
    }

    private async Task DropTrialAsync(CancellationToken cancellationToken)
    {
        if (_memory is { Trial: not null })
        {
            await RememberAsync(_memory with { Trial = null }, cancellationToken);
        }
    }

    // Stored first, so that a restart continues with what was published.
    private async Task RememberAsync(ModelMemory changed, CancellationToken cancellationToken)
    {
        await models.RememberAsync(dataset, changed, cancellationToken);
        _memory = changed;
    }
}
