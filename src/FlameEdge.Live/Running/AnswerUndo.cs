using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Remembers what an answer replaces, and carries out <c>undo</c>.</summary>
internal sealed class AnswerUndo(DatasetMonitor monitor, IWindowHistory history, LabelEditor editor, LastAnswers answers, UsualFeed usual)
{
    /// <summary>Call it before the answer changes anything.</summary>
    /// <param name="labelledFrom">The earliest time that the answer may label.</param>
    /// <param name="rows">The windows of its period.</param>
    public async Task RememberAsync(
        GivenAnswer answer,
        DateTimeOffset labelledFrom,
        IReadOnlyList<HistoryRow> rows,
        CancellationToken cancellationToken
    )
    {
        var last = new LastAnswer(answer.Level, answer.ReceivedAt, answer.From, answer.To, answer.Class, answer.IsUsual)
        {
            LabelledFrom = labelledFrom,
            Unusual = LastAnswers.UnusualOf(rows),
        };
        await answers.SaveAsync(last with { Replaced = await editor.ReplacedByAsync(last, cancellationToken) }, cancellationToken);
    }

    /// <summary>Takes back the last answer. Returns null, or the reason why the command is rejected.</summary>
    /// <param name="meant">An answer from after this second stays; null for no such limit.</param>
    public async Task<string?> UndoAsync(string level, DateTimeOffset? meant, string? by, CancellationToken cancellationToken)
    {
        var found = await answers.FindAsync(level, cancellationToken);
        if (found.Exists(last => last.Replaced is not null && last.ReceivedAt.ToUnixTimeSeconds() > meant?.ToUnixTimeSeconds()))
        {
            return "a newer answer has come, and only the last one can be taken back; look at it first";
        }

        foreach (var last in found)
        {
            if (last.Replaced is { } before)
            {
                await editor.RestoreAsync(last, before, cancellationToken);
                await RestoreDeviceAsync(last, by, cancellationToken);
                await answers.SaveAsync(last with { Replaced = null, Unusual = [] }, cancellationToken);
            }
        }

        return found.Exists(static last => last.Replaced is not null)
            ? null
            : "there is no answer to take back; to correct an older one, label its time again";
    }

    private async Task RestoreDeviceAsync(LastAnswer last, string? by, CancellationToken cancellationToken)
    {
        var (level, _, from, to, name, isUsual) = last;
        List<(DateTimeOffset From, DateTimeOffset To)> unusual = [.. last.Unusual.Chunk(2).Select(static run => (run[0], run[^1]))];
        await history.MarkAsync(level, from, to, isUnusual: false, cancellationToken);
        foreach (var run in unusual)
        {
            await history.MarkAsync(level, run.From, run.To, isUnusual: true, cancellationToken);
        }

        var rows = monitor.Recent.With(await history.ReadAsync(level, from, to, cancellationToken), level, from, to);
        var windows = rows.Where(row => unusual.Exists(run => row.Time >= run.From && row.Time <= run.To)).Select(static row => row.Values);
        monitor.Requests.Undo(
            new(level, from, to, [])
            {
                Class = name,
                IsUsual = isUsual,
                By = by,
            },
            unusual,
            [.. windows]
        );
        usual.Undo(level, rows);
    }
}
