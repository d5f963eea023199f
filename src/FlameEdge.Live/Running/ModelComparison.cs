using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Compares two models on a monitor's recent windows, and on those that people have labelled.</summary>
internal sealed class ModelComparison(DatasetMonitor monitor, IWindowHistory history, AnswerRows labelled, MonitorHost host)
{
    private const int MaxWindows = 20_000;

    /// <summary>Compares a new model with the current one.</summary>
    public async Task<TrialOutcome> JudgeAsync(IWindowClassifier current, IWindowClassifier tried, CancellationToken cancellationToken)
    {
        var windows = await WindowsAsync(cancellationToken);
        if (tried.NeedsScale && windows.Count == 0)
        {
            return new(null, 0);
        }

        foreach (var model in new[] { current, tried }.Where(model => model.NeedsScale && windows.Count > 0))
        {
            model.ScaleBy(windows);
        }

        if (current is INumberModel used)
        {
            return tried is INumberModel next
                ? await JudgeAsync(new NumberTrial(used, next), cancellationToken)
                : new("it predicts classes, but the current model predicts measured values", 0);
        }

        var heldAside = await labelled.HeldAsideAsync(cancellationToken);
        var learned = await labelled.LearnedAsync(cancellationToken);
        var recent = await TrialWindowsAsync(cancellationToken);
        var givenUp = host.Models?.GivenUp?.GetValueOrDefault(monitor.Terms.Model ?? string.Empty);
        var judge = new TrialJudge(current, tried, [.. monitor.Terms.AlarmClasses(current.Classes)]) { GivenUp = givenUp ?? [] };
        return new(await Task.Run(() => judge.Fault(heldAside, learned, recent), cancellationToken), judge.Compared);
    }

    private async Task<IReadOnlyList<TrialWindow>> TrialWindowsAsync(CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
        var from = now - LiveHistory.Remembered;
        var states = new StateHistory(host.State, monitor.Terms.Dataset);
        var answers = (await labelled.LoadAsync(cancellationToken)).Answers.ToLookup(static one => one.Device, StringComparer.Ordinal);
        List<TrialWindow> windows = [];
        foreach (var level in monitor.Overview.Levels().TakeWhile(_ => windows.Count < MaxWindows))
        {
            var rows = await ReadAsync(level, from, now, cancellationToken);
            var known = await states.ReadAsync(level, from, now, cancellationToken);
            windows.AddRange(TrialWindow.Of(level, rows, known, [.. answers[level]]));
            if (monitor.Model.Trial?.Of(level) is { Count: > 0 } seen)
            {
                // People may have called an alarm false since.
                var usual = monitor.Recent.With(rows, level, from, now).Where(static row => !row.IsUnusual).Select(TimeOf).ToHashSet();
                var marked = seen.Select(one => one.Row with { IsUnusual = one.Row.IsUnusual && !usual.Contains(TimeOf(one.Row)) });
                windows.AddRange(
                    TrialWindow
                        .Of(level, marked, known, [.. answers[level]])
                        .Zip(seen, static (window, one) => window with { Classes = (one.Old, one.New) })
                );
            }
        }

        return windows;

        static long TimeOf(HistoryRow row) => row.Time.ToUnixTimeMilliseconds();
    }

    private async Task<TrialOutcome> JudgeAsync(NumberTrial trial, CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
        var count = 0;
        foreach (var level in monitor.Overview.Levels())
        {
            var rows = await ReadAsync(level, now - JobModelWatch.Trial - trial.Reach, now, cancellationToken);
            await Task.Run(() => trial.Take(rows, now - JobModelWatch.Trial), cancellationToken);
            count += rows.Count;
            if (count >= MaxWindows)
            {
                break;
            }
        }

        return new(trial.Fault(), trial.Windows);
    }

    // The history stores no raw samples.
    private async Task<IReadOnlyList<HistoryRow>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    ) => monitor.Terms.Raw is null ? await history.ReadAsync(level, from, to, cancellationToken) : monitor.Recent.With([], level, from, to);

    /// <summary>Reads the windows of one device after another, until there are enough.</summary>
    public async Task<IReadOnlyList<float[]>> WindowsAsync(CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
        var windows = new List<float[]>();
        foreach (var level in monitor.Overview.Levels())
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
