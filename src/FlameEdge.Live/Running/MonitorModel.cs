using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Topology;

namespace FlameEdge.Live.Running;

/// <summary>Opens each new model of a monitor, and publishes its description under <c>model</c>.</summary>
internal sealed class MonitorModel
{
    // This many windows estimate the mean and deviation well enough.
    private const int LeastForScale = 60;
    private const int MaxWindows = 20_000;
    private const int MaxNamed = 10;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(10);
    private readonly DatasetMonitor _monitor;
    private readonly IWindowHistory _history;
    private readonly AnswerRows _labelled;
    private readonly MonitorHost _host;
    private readonly IModelWatch? _watch;
    private long? _checkedAt;
    private int _classVersion;
    private int _modelsUsed;
    private LiveModel _described;
    private byte[] _posted = [];

    /// <param name="monitor">The monitor that uses the model.</param>
    /// <param name="history">The windows for computing a scale and for judging new models.</param>
    /// <param name="labelled">Windows that people have labelled.</param>
    public MonitorModel(DatasetMonitor monitor, IWindowHistory history, AnswerRows labelled, MonitorHost host)
    {
        _monitor = monitor;
        _history = history;
        _labelled = labelled;
        _host = host;
        var terms = monitor.Terms;
        _described = new()
        {
            Model = terms.Model ?? string.Empty,
            Fields = terms.Fields,
            States = terms.States.Count > 0 ? terms.States : null,
            Window = terms.Window,
            Features = terms.Features,
        };
        _watch = terms.Model switch
        {
            null => null,
            var name when LearnedModelName.Read(name) is { } job && host.Models is { } models => new LearnerWatch(
                job.Job,
                () => host.LearnerOf(terms.Dataset),
                new JobModelWatch(terms.Dataset, job, models, Open, JudgeAsync, host.Time),
                host.Time
            ),
            var file => new ModelFileWatch(host.DataFolder, file, content => Open(content, file)),
        };

        IWindowClassifier Open(byte[] content, string name) =>
            RenamingClassifier.Of(
                WindowFit.Checked(host.Open(content, name, terms.Raw?.Names() ?? terms.Values, terms.Classes), name, terms.Sampling),
                terms
            );
    }

    /// <summary>The topic that describes the model in use.</summary>
    public LiveTopic Topic => new(_host.Agent, _monitor.Terms.Dataset, string.Empty, LiveKind.Model);

    /// <summary>
    /// Checks periodically for a new model. People can overwrite the file while the agent runs, and jobs produce new models.
    /// </summary>
    public async Task LookAsync(CancellationToken cancellationToken)
    {
        var terms = _monitor.Terms;
        var version = terms.Added?.Version ?? 0;
        if (_checkedAt is { } last && (_watch is null || (_host.Time.GetElapsedTime(last) < s_pollInterval && version == _classVersion)))
        {
            return;
        }

        _checkedAt = _host.Time.GetTimestamp();
        _classVersion = version;
        if (_watch is null)
        {
            // The broker may still retain a model message from earlier settings.
            await _host.TryPostAsync(Topic, null, cancellationToken);
            return;
        }

        await OpenAsync(cancellationToken);
        _described = _described with { Classes = _described.Classes?.Select(terms.NameOf).OfType<string>().Distinct().ToList() };
        var alarms = _described.Classes?.Intersect(terms.AlarmClasses).ToList();
        var now = _watch.Describe(_described with { Alarms = alarms, DatasetClasses = terms.AllClasses }).Shortened();
        var text = JsonSerializer.SerializeToUtf8Bytes(now, LiveJson.Default.LiveModel);
        if (!text.AsSpan().SequenceEqual(_posted))
        {
            _posted = text;
            await _host.TryPostAsync(Topic, LivePost.Of(now with { Time = _host.Time.GetUtcNow() }), cancellationToken);
        }
    }

    /// <summary>Opens a new model, if there is one. It publishes nothing.</summary>
    public async Task OpenAsync(CancellationToken cancellationToken)
    {
        var before = _modelsUsed;
        try
        {
            await (_watch is null ? Task.CompletedTask : TakeAsync(_watch, cancellationToken));
        }
        catch (ModelMismatchException exception)
        {
            _host.Tell($"the monitor of '{_monitor.Terms.Dataset}' cannot use its model: {exception.Message}");
            _described = _described with { Refused = exception.Message };
        }
        catch (StateException exception)
        {
            _host.Tell($"the monitor of '{_monitor.Terms.Dataset}' cannot store its model: {exception.Message}");
        }

        if (_watch is { HasLeftModel: true } && _modelsUsed == before)
        {
            _monitor.Model.Use(null);
            _described = _described with { Classes = null };
        }
    }

    private async Task TakeAsync(IModelWatch from, CancellationToken cancellationToken)
    {
        if (await from.PollAsync(cancellationToken) is not { } opened)
        {
            return;
        }

        if (opened.NeedsScale)
        {
            var windows = await WindowsAsync(cancellationToken);
            if (windows.Count < LeastForScale)
            {
                opened.Dispose();
                from.Again();
                return;
            }

            opened.ScaleBy(windows);
        }

        _monitor.Model.Use(opened);
        _modelsUsed++;
        _described = _described with { Classes = opened is INumberModel ? null : opened.Classes, Refused = null };
        await AddClassesAsync(opened.Classes, cancellationToken);
        WarnOfOtherClasses(opened.Classes);
    }

    // Settings with only the healthy class name no faults. So the classes that the model learned at other agents become faults here too.
    private async Task AddClassesAsync(IReadOnlyList<string> known, CancellationToken cancellationToken)
    {
        // The classes of folders are sorted by name, so the healthy one need not be the first.
        if (
            _monitor.Terms is not { Classes: [var healthy] named, Added: { } added } terms
            || !known.Take(terms.IsMedia ? known.Count : 1).Contains(healthy)
        )
        {
            return;
        }

        foreach (var name in known)
        {
            if (await added.AddAsync(name, named, cancellationToken) is { } why)
            {
                _host.Tell($"the monitor of '{_monitor.Terms.Dataset}' raises no alarm for the class {ReceivedText.Quote(name)}: {why}");
            }
        }
    }

    // The names of folders and those in the settings are written apart, and a typo would let bad parts pass.
    private void WarnOfOtherClasses(IReadOnlyList<string> known)
    {
        if (_monitor.Terms is { IsMedia: true, ChosenClasses: null } terms && known.Except(terms.AllClasses).ToList() is [_, ..] others)
        {
            var names = string.Join(", ", others.Take(MaxNamed).Select(static name => ReceivedText.Quote(name)));
            _host.Tell(
                $"the monitor of '{terms.Dataset}' raises no alarm for {names}, "
                    + "which its model knows; list them in the dataset's 'classes', after the class of good parts"
            );
        }
    }

    private async Task<string?> JudgeAsync(IWindowClassifier current, IWindowClassifier tried, CancellationToken cancellationToken)
    {
        var windows = await WindowsAsync(cancellationToken);
        if (tried.NeedsScale && windows.Count == 0)
        {
            return "it needs 'mean' and 'deviation' of this machine, and there are no windows to take them from";
        }

        foreach (var model in new[] { current, tried }.Where(model => model.NeedsScale && windows.Count > 0))
        {
            model.ScaleBy(windows);
        }

        if (current is INumberModel used)
        {
            return tried is INumberModel next
                ? await JudgeAsync(new NumberTrial(used, next), cancellationToken)
                : "it predicts classes, but the current model predicts measured values";
        }

        var heldAside = await _labelled.HeldAsideAsync(cancellationToken);
        var learned = await _labelled.LearnedAsync(cancellationToken);
        var recent = await TrialWindowsAsync(cancellationToken);
        var judge = new TrialJudge(current, tried, [.. _monitor.Terms.AlarmClasses]);
        return await Task.Run(() => judge.Fault(heldAside, learned, recent), cancellationToken);
    }

    private async Task<IReadOnlyList<TrialWindow>> TrialWindowsAsync(CancellationToken cancellationToken)
    {
        var now = _host.Time.GetUtcNow();
        var from = now - LiveHistory.Remembered;
        var states = new StateHistory(_host.State, _monitor.Terms.Dataset);
        var answers = (await _labelled.LoadAsync(cancellationToken)).Answers.ToLookup(static one => one.Device, StringComparer.Ordinal);
        List<TrialWindow> windows = [];
        foreach (var level in _monitor.Overview.Levels().TakeWhile(_ => windows.Count < MaxWindows))
        {
            var rows = await ReadAsync(level, from, now, cancellationToken);
            windows.AddRange(TrialWindow.Of(level, rows, await states.ReadAsync(level, from, now, cancellationToken), [.. answers[level]]));
        }

        return windows;
    }

    private async Task<string?> JudgeAsync(NumberTrial trial, CancellationToken cancellationToken)
    {
        var now = _host.Time.GetUtcNow();
        var count = 0;
        foreach (var level in _monitor.Overview.Levels())
        {
            var rows = await ReadAsync(level, now - JobModelWatch.Trial - trial.Reach, now, cancellationToken);
            await Task.Run(() => trial.Take(rows, now - JobModelWatch.Trial), cancellationToken);
            count += rows.Count;
            if (count >= MaxWindows)
            {
                break;
            }
        }

        return trial.Fault();
    }

    // The history stores no raw samples.
    private async Task<IReadOnlyList<HistoryRow>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    ) =>
        _monitor.Terms.Raw is null
            ? await _history.ReadAsync(level, from, to, cancellationToken)
            : _monitor.Recent.With([], level, from, to);

    // Reads the windows of one device after another, until there are enough.
    private async Task<IReadOnlyList<float[]>> WindowsAsync(CancellationToken cancellationToken)
    {
        var now = _host.Time.GetUtcNow();
        var windows = new List<float[]>();
        foreach (var level in _monitor.Overview.Levels())
        {
            windows.AddRange(
                (await ReadAsync(level, now - LiveHistory.Remembered, now, cancellationToken)).Select(static row =>
                    row.Samples ?? row.Values
                )
            );
            if (windows.Count >= MaxWindows)
            {
                break;
            }
        }

        return windows;
    }
}
