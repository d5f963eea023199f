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

/// <summary>The model that a monitor uses: opened where there is a new one, and told under <c>model</c>.</summary>
internal sealed class MonitorModel
{
    // Windows that tell mean and deviation well enough.
    private const int LeastForScale = 60;
    private const int MostWindows = 20_000;
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(10);
    private readonly DatasetMonitor monitor;
    private readonly IWindowHistory history;
    private readonly PeoplesRows labelled;
    private readonly MonitorHost host;
    private readonly IModelWatch? watch;
    private long? lookedAt;
    private int addedClasses;
    private LiveModel told;
    private byte[] posted = [];

    /// <summary>Makes one.</summary>
    /// <param name="monitor">Who uses it.</param>
    /// <param name="history">Windows to take a scale from, and to judge new models on.</param>
    /// <param name="labelled">Windows whose class people have told.</param>
    /// <param name="host">Where it runs.</param>
    public MonitorModel(DatasetMonitor monitor, IWindowHistory history, PeoplesRows labelled, MonitorHost host)
    {
        this.monitor = monitor;
this.history = history;
this.labelled = labelled;
this.host = host;
        var terms = monitor.Terms;
        told = new() { Model = terms.Model ?? string.Empty, Fields = terms.Fields, Window = terms.Window, Features = terms.Features };
        watch = terms.Model switch
        {
            null => null,
            var name when LearnedModelName.Read(name) is { } job && host.Models is { } models =>
                new LearnerWatch(
                    job.Job,
                    () => host.LearnerOf(terms.Dataset),
                    new JobModelWatch(terms.Dataset, job, models, Open, JudgeAsync, host.Time),
                    host.Time),
            var file => new ModelFileWatch(host.DataFolder, file, content => Open(content, file)),
        };

        IWindowClassifier Open(byte[] content, string name) =>
            WindowFit.Checked(host.Open(content, name, terms.Values, terms.Classes), name, terms.Sampling);
    }

    /// <summary>Where the model in use is named.</summary>
    public LiveTopic Topic => new(host.Agent, monitor.Terms.Dataset, string.Empty, LiveKind.Model);

    /// <summary>Looks for a new model at times: people copy a new file over the old one while the agent runs, and jobs leave new ones.</summary>
    public async Task LookAsync(CancellationToken cancellationToken)
    {
        var terms = monitor.Terms;
        var addedCount = terms.Added?.Count ?? 0;
        if (lookedAt is { } last && (watch is null || (host.Time.GetElapsedTime(last) < Look && addedCount == addedClasses)))
        {
            return;
        }

        lookedAt = host.Time.GetTimestamp();
        addedClasses = addedCount;
        if (watch is null)
        {
            // One of other settings may stand there.
            await host.TryPostAsync(Topic, null, cancellationToken);
            return;
        }

        try
        {
            await TakeAsync(watch, cancellationToken);
        }
        catch (ModelMismatchException exception)
        {
            host.Tell($"the monitor of '{monitor.Terms.Dataset}' cannot use its model: {exception.Message}");
            told = told with { Refused = exception.Message };
        }
        catch (StateException exception)
        {
            host.Tell($"the monitor of '{monitor.Terms.Dataset}' cannot keep its model: {exception.Message}");
        }

        var alarms = told.Classes?.Intersect(terms.AlarmClasses).ToList();
        var now = watch.Describe(told with { Alarms = alarms, DatasetClasses = terms.AllClasses }).Shortened();
        var text = JsonSerializer.SerializeToUtf8Bytes(now, LiveJson.Default.LiveModel);
        if (!text.AsSpan().SequenceEqual(posted))
        {
            posted = text;
            await host.TryPostAsync(Topic, LivePost.Of(now with { Time = host.Time.GetUtcNow() }), cancellationToken);
        }
    }

    private async Task TakeAsync(IModelWatch from, CancellationToken cancellationToken)
    {
        if (await from.LookAsync(cancellationToken) is not { } opened)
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

        monitor.Model.Use(opened);
        told = told with { Classes = opened is INumberModel ? null : opened.Classes, Refused = null };
        await AddClassesAsync(opened.Classes, cancellationToken);
    }

    // Settings with one class leave the faults open, so those that other agents have taught the model are faults here too.
    private async Task AddClassesAsync(IReadOnlyList<string> known, CancellationToken cancellationToken)
    {
        if (monitor.Terms is not { Classes: [var healthy] named, Added: { } added } || known is not [var first, ..] || first != healthy)
        {
            return;
        }

        foreach (var name in known)
        {
            if (await added.AddAsync(name, named, cancellationToken) is { } why)
            {
                host.Tell($"the monitor of '{monitor.Terms.Dataset}' raises no alarm for the class {ReceivedText.Quote(name)}: {why}");
            }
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
            return tried is INumberModel next ? await JudgeAsync(new NumberTrial(used, next), cancellationToken) : "it names classes, and the one in use gives measured values";
        }

        var judged = await labelled.HeldAsideAsync(cancellationToken);
        return await Task.Run(() => new TrialJudge(current, tried).Fault(judged, windows), cancellationToken);
    }

    private async Task<string?> JudgeAsync(NumberTrial trial, CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
var count = 0;
        foreach (var level in monitor.Overview.Levels())
        {
            var rows = await history.ReadAsync(level, now - JobModelWatch.Trial - trial.Reach, now, cancellationToken);
            await Task.Run(() => trial.Take(rows, now - JobModelWatch.Trial), cancellationToken);
            count += rows.Count;
            if (count >= MostWindows)
            {
                break;
            }
        }

        return trial.Fault();
    }

    // Of all devices, as many as tell enough.
    private async Task<IReadOnlyList<float[]>> WindowsAsync(CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
var windows = new List<float[]>();
        foreach (var level in monitor.Overview.Levels())
        {
            windows.AddRange((await history.ReadAsync(level, now - LiveHistory.Remembered, now, cancellationToken)).Select(static row => row.Values));
            if (windows.Count >= MostWindows)
            {
                break;
            }
        }

        return windows;
    }
}
