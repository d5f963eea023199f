using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Live.Classifying;

/// <summary>
/// Follows the models of a job. The first is used at once. Each later one is on trial for a day, and replaces the current one only if it is
/// no worse. A model that was taken back goes at once, and the offered one then counts as the first.
/// </summary>
/// <param name="dataset">The dataset whose windows are classified.</param>
/// <param name="name">The model as the configuration names it.</param>
/// <param name="models">Provides the model files.</param>
/// <param name="open">Opens a file for the dataset's windows.</param>
/// <param name="judge">Returns why the second model may not replace the first; null if it may.</param>
internal sealed class JobModelWatch(
    string dataset,
    LearnedModelName name,
    JobModels models,
    Func<byte[], string, IWindowClassifier> open,
    Func<IWindowClassifier, IWindowClassifier, CancellationToken, Task<string?>> judge,
    TimeProvider time
) : IModelWatch
{
    /// <summary>How long a new model is tried.</summary>
    public static readonly TimeSpan Trial = TimeSpan.FromDays(1);

    // Models that were made for other windows. They may fit after the dataset's settings change.
    private readonly HashSet<string> _unfit = new(StringComparer.Ordinal);
    private ModelMemory? _memory;
    private string? _opened;
    private bool _isMissingReported;
    private bool _namesOneClass;
    private string? _takenBack;

    /// <inheritdoc/>
    public bool HasLeftModel { get; private set; }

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
                Refused = Refusal ?? description.Refused,
                Waiting =
                    _memory.Current is not null || name.Version is not null || Refusal is not null ? null
                    : _takenBack is { } left ? $"{NameOf(left)} was taken back, and no other model of '{name}' is ready here yet"
                    : $"there is no model of '{name}' yet: it comes when the job has completed, or while it learns here",
                Previous = _memory.Previous is { } previous ? NameOf(previous) : null,
                Trial = _memory.Trial is { } trial ? new(NameOf(trial.Hash), trial.Until) : null,
            };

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
            { Current: null } => await SwitchAsync(newest, cancellationToken),
            // Any model is better than one that knows a single class.
            _ when _namesOneClass && newest is not null => await SwitchAsync(newest, cancellationToken),
            // After "job revert" under a controller that is too old to name withdrawn models.
            { Previous: { } previous } when previous == newest && models.Withdrawn is null => await SwitchAsync(newest, cancellationToken),
            { Trial: { } trial, Current: { } used } => await JudgeAsync(trial, used, cancellationToken),
            _ => newest is null ? null : await TryAsync(newest, cancellationToken),
        };
    }

    private string NameOf(string hash) => LearnedModelName.Of(name.Job, hash);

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

    private async Task<IWindowClassifier?> SwitchAsync(string hash, CancellationToken cancellationToken)
    {
        // Null while the file is being fetched.
        var model = _unfit.Contains(hash) ? null : await OpenAsync(hash, cancellationToken);
        if (model is not null)
        {
            _namesOneClass = model.Classes.Count == 1;
            _takenBack = null;
            await RememberAsync(_memory!.With(hash), cancellationToken); // PollAsync has loaded the record.
        }

        return model;
    }

    private async Task<IWindowClassifier?> TryAsync(string newest, CancellationToken cancellationToken)
    {
        // PollAsync has loaded the record, so it is not null.
        if (!_memory!.Left.Contains(newest) && !_unfit.Contains(newest) && await models.ReadAsync(newest, cancellationToken) is not null)
        {
            await RememberAsync(_memory with { Trial = new(newest, time.GetUtcNow() + Trial) }, cancellationToken);
        }

        return null;
    }

    private async Task<IWindowClassifier?> JudgeAsync(ModelTrial trial, string current, CancellationToken cancellationToken)
    {
        if (time.GetUtcNow() < trial.Until)
        {
            return null;
        }

        IWindowClassifier? tried = null;
        string? fault;
        try
        {
            tried = await OpenAsync(trial.Hash, cancellationToken);
            using var used = await OpenAsync(current, cancellationToken);
            fault = tried is null || used is null ? "its file is damaged" : await judge(used, tried, cancellationToken);
        }
        catch (ModelMismatchException exception)
        {
            fault = exception.Message;
        }

        if (fault is null)
        {
            _opened = trial.Hash;
            await RememberAsync(_memory!.With(trial.Hash), cancellationToken); // PollAsync has loaded the record.
            return tried;
        }

        tried?.Dispose();
        _opened = current;
        await RememberAsync(_memory!.WithoutTrial(), cancellationToken); // PollAsync has loaded the record.
        throw new ModelMismatchException($"{NameOf(trial.Hash)} was tried and is not used: {fault}");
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
