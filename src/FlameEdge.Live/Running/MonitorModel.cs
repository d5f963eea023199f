using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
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
    private const int MaxNamed = 10;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(10);
    private readonly DatasetMonitor _monitor;
    private readonly ModelComparison _comparison;
    private readonly MonitorHost _host;
    private readonly IModelWatch? _watch;
    private readonly JobModelWatch? _jobWatch;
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
        _comparison = new(monitor, history, labelled, host);
        _host = host;
        var terms = monitor.Terms;
        _described = new()
        {
            Model = terms.Model ?? string.Empty,
            Fields = terms.Fields,
            States = terms.States.Count > 0 ? terms.States : null,
            Window = terms.Window,
            RateHz = terms.RateHz,
            Features = terms.Features,
        };
        if (terms.Model is { } named && LearnedModelName.Read(named) is { } job && host.Models is { } models)
        {
            _jobWatch = new(terms.Dataset, job, models, Open, _comparison.JudgeAsync, host.Time);
            _watch = new LearnerWatch(job.Job, () => host.LearnerOf(terms.Dataset), _jobWatch, host.Time);
        }
        else if (terms.Model is { } file)
        {
            _watch = new ModelFileWatch(host.DataFolder, file, content => Open(content, file));
        }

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
        var alarms = _described.Classes?.Intersect(terms.AlarmClasses(_described.Classes)).ToList();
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
            await FollowMediaTrialAsync(cancellationToken);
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

    private async Task FollowMediaTrialAsync(CancellationToken cancellationToken)
    {
        if (_monitor.Terms.IsMedia && _jobWatch is { Tried: var hash } watch && hash != _monitor.Model.Trial?.Hash)
        {
            _monitor.Model.Try(
                hash is not null && await watch.OpenTriedAsync(cancellationToken) is { } tried ? new(hash, tried, _host.Time) : null
            );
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
            var windows = await _comparison.WindowsAsync(cancellationToken);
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
        WarnOfOtherClasses(opened is LearnerClassifier ? [] : _described.Classes ?? []);
    }

    // Settings with only the healthy class name no faults. So the classes that the model learned at other agents become faults here too.
    private async Task AddClassesAsync(IReadOnlyList<string> known, CancellationToken cancellationToken)
    {
        // The classes of files and folders are sorted by name, so the healthy one need not be the first.
        if (_monitor.Terms is not { Classes: [var healthy] named, Added: { } added } terms || !known.Contains(healthy))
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

    // The names in files and those in the settings are written apart, and a typo would let faults pass.
    private void WarnOfOtherClasses(IReadOnlyList<string> known)
    {
        var terms = _monitor.Terms;
        var isSettled = terms.ChosenClasses is not null || (terms.NamesNoClass && known.Any(LabelWords.NamesHealthy));
        if (!isSettled && known.Select(ComposedText.Of).Except(terms.AllClasses.Select(ComposedText.Of)).ToList() is [_, ..] others)
        {
            var names = string.Join(", ", others.Take(MaxNamed).Select(static name => ReceivedText.Quote(name)));
            _host.Tell(
                $"the monitor of '{terms.Dataset}' raises no alarm for {names}, which its model knows; "
                    + $"list them in the dataset's 'classes', after the {(terms.IsMedia ? "class of good parts" : "healthy class")}"
            );
        }
    }
}
