using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Links the answer to an alarm with the earlier answers about the same fault. A fault is one unbroken stretch.</summary>
/// <param name="windowsAsync">Reads a device's windows of a period.</param>
internal sealed class FaultStretch(
    DatasetMonitor monitor,
    AnswerRows rows,
    Func<string, DateTimeOffset, DateTimeOffset, CancellationToken, Task<IReadOnlyList<HistoryRow>>> windowsAsync
)
{
    // The monitor waits while the model classifies these windows.
    private const int MostClassified = 50;

    // A model misses some windows of a fault, and finds few in healthy time.
    private const double LeastShare = 0.8;

    // A machine that has sent nothing for this long may have been repaired.
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromHours(6);

    /// <summary>Sets <see cref="GivenAnswer.CauseFrom"/> to the first labelled window of the fault that the answer names.</summary>
    public async Task<GivenAnswer> WithStartAsync(GivenAnswer answer, CancellationToken cancellationToken)
    {
        if (answer is not { IsUsual: false, Class: not null, Fault: var (name, known) })
        {
            return answer with { Fault = null };
        }

        var start = answer.CauseFrom ?? answer.From;
        var earlier =
            from one in await rows.OfDeviceAsync(answer.Level, cancellationToken)
            where one.Class == name && one.Times.Length > 0
            orderby one.Times.Max() descending
            select (
                From: DateTimeOffset.FromUnixTimeMilliseconds(one.Times.Min()),
                To: DateTimeOffset.FromUnixTimeMilliseconds(one.Times.Max())
            );
        foreach (var (from, to) in earlier)
        {
            var reached = known < start ? known : start;
            if (to < reached && !await IsUnbrokenAsync(answer.Level, name, to, reached, cancellationToken))
            {
                break;
            }

            start = from < start ? from : start;
        }

        return start < answer.From ? answer with { CauseFrom = start } : answer;
    }

    /// <summary>Gives the earlier rows of the fault the name of the answer. Returns their number.</summary>
    /// <remarks>It labels no further windows, because the machine may have rested in between.</remarks>
    public async Task<int> NameAgainAsync(GivenAnswer answer, CancellationToken cancellationToken) =>
        answer is { Fault.Name: var former, CauseFrom: { } from } && former != answer.Class
            ? await rows.PutAsync(answer with { From = from, Replaces = former }, [], cancellationToken)
            : 0;

    // The windows between two labelled times belong to the fault if they had an alarm, or if the model finds the fault in them.
    private async Task<bool> IsUnbrokenAsync(
        string level,
        string name,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        if (to - from > LiveHistory.Remembered)
        {
            return false;
        }

        var between = await windowsAsync(level, from.AddMilliseconds(1), to.AddMilliseconds(-1), cancellationToken);
        if (between.Count == 0)
        {
            return to - from <= s_longestSilence;
        }

        var doubted = TimeSpread.Of([.. between.Where(static row => !row.IsUnusual)], MostClassified);
        return monitor.Requests.CountNamed(level, name, doubted) >= LeastShare * doubted.Count;
    }
}
