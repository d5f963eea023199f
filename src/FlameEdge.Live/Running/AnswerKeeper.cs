using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Stores people's answers with their rows, and only then passes them to the monitor.</summary>
/// <param name="history">The devices' stored windows.</param>
/// <param name="samples">Their stored raw windows.</param>
/// <param name="rows">The store for labelled rows.</param>
/// <param name="usual">Passes answers on to a live site.</param>
internal sealed class AnswerKeeper(
    DatasetMonitor monitor,
    IWindowHistory history,
    IncidentSamples samples,
    AnswerRows rows,
    UsualFeed usual,
    MonitorHost host
)
{
    // A week of all devices takes long to read, and alarms must not wait for it.
    private static readonly TimeSpan s_longestTurn = TimeSpan.FromSeconds(1);

    // Windows that are older than this no longer count as "before" an answered period.
    private static readonly TimeSpan s_longestBreak = TimeSpan.FromHours(6);

    private readonly Editors? _editors = Editors.Of(monitor, history, rows, usual, host);

    private FaultStretch Stretch => field ??= new(monitor, rows, (level, from, to, token) => WindowsAsync(level, from, to, [], token));

    /// <summary>Stores the answers that arrived since the last turn. If that takes too long, the rest waits for the next turn.</summary>
    public Task KeepAsync(CancellationToken cancellationToken) =>
        _editors is not null || monitor.Requests.Answers.HasMore ? KeepWaitingAsync(cancellationToken) : Task.CompletedTask;

    private async Task KeepWaitingAsync(CancellationToken cancellationToken)
    {
        var began = host.Time.GetTimestamp();
        while (host.Time.GetElapsedTime(began) < s_longestTurn && monitor.Requests.Answers.TryTake(out var order))
        {
            string? why;
            try
            {
                // The answer has left the queue, so a stop of the agent must not interrupt storing it.
                why = await DoAsync(order, CancellationToken.None);
            }
            catch (StateException exception)
            {
                why = $"it could not be kept, answer again: {exception.Message}";
            }

            if (why is not null)
            {
                var topic = new LiveTopic(
                    host.Agent,
                    monitor.Terms.Dataset,
                    order.Level,
                    order is Correction ? LiveKind.Command : LiveKind.Answer
                );
                await host.RefuseAsync(topic, why, (order as Correction)?.Text, cancellationToken);
            }
        }

        _editors?.Classes.Record();
    }

    private async Task<string?> DoAsync(LabelOrder order, CancellationToken cancellationToken)
    {
        using IDisposable? held = monitor.Terms.Added is { } added ? await added.Answers.EnterAsync(cancellationToken) : null;
        return (order, _editors) switch
        {
            (GivenAnswer { Class: { } name, AddsClass: false } answer, _) when monitor.Terms.NameOf(name) != name =>
                $"the class {ReceivedText.Quote(answer.Class)} was just renamed or removed; answer again",
            (GivenAnswer answer, _) => await KeepAsync(answer, cancellationToken),
            (_, null) => "this monitor stores no labels",
            (Correction { OfClass: { } command }, { } editors) => await editors.Classes.DoAsync(command, order.By, cancellationToken),
            (_, { } editors) => await editors.Undo.UndoAsync(order.Level, (order as Correction)?.Meant, order.By, cancellationToken),
        };
    }

    private async Task<string?> KeepAsync(GivenAnswer answer, CancellationToken cancellationToken)
    {
        if (answer is { IsByTime: true, IsUsual: false })
        {
            // An accepted level has lapsed, so the modes must not learn it any longer.
            await history.MarkAsync(answer.Level, answer.From, answer.To, isUnusual: true, cancellationToken);
            monitor.Lessons.Hurry(answer.Level);
            return null;
        }

        var shown = await WindowsAsync(answer.Level, answer.From, answer.To, answer.Windows, cancellationToken);
        if (shown.Count == 0 && !await HasStoredRowsAsync(answer, cancellationToken))
        {
            return "nothing is known of the device at that time; "
                + "the agent has every window of the last hours since its start, and one of each minute of the last 7 days";
        }

        if (monitor.Terms.IsMedia && answer.IsAboutClass)
        {
            // Good parts pass between two bad ones.
            shown = [.. shown.Where(static row => row.ShowsFault)];
            if (shown.Count == 0)
            {
                return "the agent no longer knows which messages raised this alarm; label their time instead";
            }
        }

        if (answer.IsByTime && !await TryAcceptAsync(answer, cancellationToken))
        {
            return null;
        }

        if (answer.IsAboutLast)
        {
            shown = [shown[^1]];
            answer = answer with { From = shown[0].Time, Windows = shown };
        }

        if (answer is { AddsClass: true, Class: { } name } && _editors is not null)
        {
            // An earlier answer in the queue may have added the class with another letter case.
            var classes = monitor.Terms.AllClasses;
            if (new ClassNames(classes).Find(name) is { } label)
            {
                name = classes[label];
            }

            answer = answer with { Class = name };
            if (await _editors.Labels.AddAsync(name, cancellationToken) is { } why)
            {
                return why;
            }
        }

        answer = await Stretch.WithStartAsync(answer, cancellationToken);
        var length = shown.Count == 0 ? TimeSpan.Zero : shown[^1].Time - shown[0].Time;
        if (!answer.IsByTime && _editors is not null)
        {
            var labelledFrom = answer.Before is null ? answer.CauseFrom ?? answer.From : PeriodBefore(answer, length).From;
            await _editors.Undo.RememberAsync(answer, labelledFrom, shown, cancellationToken);
        }

        var kept = answer.IsByTime ? 0 : await PutAsync(answer, shown, cancellationToken);
        kept += await Stretch.NameAgainAsync(answer, cancellationToken);
        var before = await KeepBeforeAsync(answer, length, cancellationToken);
        var hint = await HintAsync([answer, before.Answer], cancellationToken);
        var isMarked = await history.MarkAsync(answer.Level, answer.From, answer.To, isUnusual: answer.IsUsual == false, cancellationToken);

        // Only windows that were unusual become a new mode. A mode made from a whole day would accept everything.
        var meant = answer.Windows.Select(static row => row.Time).ToHashSet();
        var judged = answer.IsUsual == true ? [.. shown.Where(row => row.IsUnusual || meant.Contains(row.Time))] : shown;
        var compared = await ComparedAsync(answer, judged, cancellationToken);
        monitor.Requests.Judge(answer, compared, isMarked, answer.Class is null ? shown.Count : kept, before.Rows, hint);
        usual.Take(answer, TimeSpread.Of(shown, AnswerRows.MaxPerClass));
        return null;
    }

    // The windows that the agent has of a period: in memory, in the history, and among the stored samples.
    private async Task<IReadOnlyList<HistoryRow>> WindowsAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        IEnumerable<HistoryRow> given,
        CancellationToken cancellationToken
    )
    {
        var known = monitor.Recent.With(given.Concat(await history.ReadAsync(level, from, to, cancellationToken)), level, from, to);
        return await samples.WithAsync(known, level, from, to, cancellationToken);
    }

    private async Task<string?> HintAsync(GivenAnswer?[] answers, CancellationToken cancellationToken)
    {
        List<string> lacking = [];
        foreach (var answer in monitor.Terms.Raw is null ? [] : answers)
        {
            if (answer is { Class: { } name } && !await rows.HasSamplesAsync(answer.Level, answer.From, answer.To, cancellationToken))
            {
                lacking.Add($"'{name}'");
            }
        }

        return lacking.Count == 0
            ? null
            : $"no raw samples are left of that time of {string.Join(" and ", lacking)}, so only a live Canoe job learns from its rows";
    }

    private async Task<bool> HasStoredRowsAsync(GivenAnswer answer, CancellationToken cancellationToken) =>
        answer is { Class: not null, IsByTime: false, IsAboutLast: false }
        && (await rows.OfDeviceAsync(answer.Level, cancellationToken))
            .SelectMany(static earlier => earlier.Times)
            .Any(time => time >= answer.From.ToUnixTimeMilliseconds() && time <= answer.To.ToUnixTimeMilliseconds());

    private async Task<bool> TryAcceptAsync(GivenAnswer answer, CancellationToken cancellationToken) =>
        monitor.Requests.TryAccept(
            answer.Level,
            await history.ReadAsync(answer.Level, answer.From - MovingValues.Reach, answer.To, cancellationToken)
        );

    private static (DateTimeOffset From, DateTimeOffset To) PeriodBefore(GivenAnswer answer, TimeSpan length)
    {
        var to = (answer.CauseFrom ?? answer.From) - TimeSpan.FromMilliseconds(1);
        return (to - length - s_longestBreak, to);
    }

    // The person has not checked each of these windows, so alarms and other answers take precedence.
    private async Task<(GivenAnswer? Answer, int? Rows)> KeepBeforeAsync(
        GivenAnswer answer,
        TimeSpan length,
        CancellationToken cancellationToken
    )
    {
        if (answer.Before is not { } name)
        {
            return (null, null);
        }

        var (from, to) = PeriodBefore(answer, length);
        var known = await WindowsAsync(answer.Level, from, to, [], cancellationToken);
        var free = await rows.FreeForAsync(name, answer.Level, known.Where(static row => !row.IsUnusual), cancellationToken);
        if (free.Count == 0)
        {
            return (null, 0);
        }

        HistoryRow[] meant = [.. free.Where(row => free[^1].Time - row.Time <= length)];
        var before = new GivenAnswer(answer.Level, meant[0].Time, meant[^1].Time, []) { Class = name, Replaces = name };
        return (before, await PutAsync(before, meant, cancellationToken));
    }

    // Windows with samples serve every job, so they come first.
    private Task<int> PutAsync(GivenAnswer answer, IReadOnlyList<HistoryRow> windows, CancellationToken cancellationToken)
    {
        var raw = TimeSpread.Of([.. windows.Where(static row => row.Samples is not null)], AnswerRows.MaxPerClass);
        var others = TimeSpread.Of([.. windows.Where(static row => row.Samples is null)], AnswerRows.MaxPerClass - raw.Count);
        return rows.PutAsync(answer, [.. raw, .. others], cancellationToken);
    }

    // The model's prediction for a window may depend on earlier windows, so those are read too.
    private async Task<IReadOnlyList<float[]>> ComparedAsync(
        GivenAnswer answer,
        IReadOnlyList<HistoryRow> judged,
        CancellationToken cancellationToken
    )
    {
        var reach = monitor.Compared.Reach;
        HistoryRow[] before =
            reach == TimeSpan.Zero || judged.Count == 0
                ? []
                :
                [
                    .. (await history.ReadAsync(answer.Level, judged[0].Time - reach, judged[0].Time, cancellationToken)).Where(row =>
                        row.Time < judged[0].Time
                    ),
                ];
        return [.. monitor.Compared.Of([.. before, .. judged]).Skip(before.Length).Select(static row => row.Values)];
    }

    private sealed record Editors(LabelEditor Labels, ClassCorrections Classes, AnswerUndo Undo)
    {
        // A replay has none.
        public static Editors? Of(DatasetMonitor monitor, IWindowHistory history, AnswerRows rows, UsualFeed usual, MonitorHost host)
        {
            if (monitor.Terms is not { Added: { } added } terms)
            {
                return null;
            }

            var labels = new LabelEditor(rows, added, terms.Classes, host.Time);
            return new(
                labels,
                new(monitor, added, labels, host.Time),
                new(monitor, history, labels, new(host.State, terms.Dataset), usual)
            );
        }
    }
}
