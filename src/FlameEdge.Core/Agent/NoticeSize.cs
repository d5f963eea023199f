using FlameEdge.Channels;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Agent;

/// <summary>Shortens an agent's birth and state to fit a retained message. Counts are always kept.</summary>
internal static class NoticeSize
{
    private const int LongestReason = 200;
    private static readonly int s_limit = BulletinTopic.MaximumWrittenBytes;

    /// <summary>
    /// Encodes the birth with as many datasets as fit. If none fits, the datasets' labels are dropped, and then the agent's labels.
    /// </summary>
    public static byte[] Fit(AgentBirth birth)
    {
        var whole = birth with { DatasetCount = birth.Datasets.Count };
        if (whole.Log is { } log)
        {
            // The log gets the room that is left, and loses its oldest lines first.
            var newest = Cut(log, lines => Write(whole with { Log = [.. log.TakeLast(lines.Count)] }));
            return newest is { Kept: > 0 } some ? some.Json : Fit(birth with { Log = null });
        }

        if (whole.Telemetry is { } figures)
        {
            var json = Write(whole);
            return json.Length <= s_limit ? json : FitSummary(whole with { Telemetry = null }, figures);
        }

        if (whole.Notify is { } reports and not [{ IsWell: false }] && Write(whole).Length > s_limit)
        {
            // One fault stays, so that doctor is not ok while messages do not arrive.
            return Fit(birth with { Notify = reports.FirstOrDefault(static report => !report.IsWell) is { } fault ? [fault] : null });
        }

        if (
            Cut(whole.Datasets, datasets => Write(whole with { Datasets = datasets })) is { } withLabels
            && (withLabels.Kept > 0 || whole.Datasets.Count == 0)
        )
        {
            return withLabels.Json;
        }

        var bare = whole with { Datasets = [.. whole.Datasets.Select(dataset => dataset with { Labels = null })] };
        return Cut(bare.Datasets, datasets => Write(bare with { Datasets = datasets }))?.Json
            ?? Cut([.. bare.Labels], labels =>
                Write(bare with { Datasets = [], Labels = labels.ToDictionary(StringComparer.Ordinal) })
            )?.Json
            ?? Write(
                bare with
                {
                    Datasets = [],
                    Labels = new Dictionary<string, string>(StringComparer.Ordinal),
                    Programs = [.. bare.Programs.Take(20)],
                }
            );
    }

    /// <summary>
    /// Encodes the state with as many workers as fit, plus counts by phase if some are left out. The most common phase comes last, so
    /// workers in that phase are left out first.
    /// </summary>
    public static byte[] Fit(AgentState state)
    {
        var most = state
            .Work.CountBy(report => report.Phase)
            .OrderByDescending(count => count.Value)
            .ThenByDescending(count => count.Key == WorkPhase.Running)
            .Select(count => count.Key)
            .FirstOrDefault();
        var work = state
            .Work.OrderBy(report => report.Phase == most)
            .Select(report => report with { Reason = Short(report.Reason) })
            .ToList();
        var all = state with { Work = work, Reason = Short(state.Reason) };
        var json = Write(all);
        if (json.Length <= s_limit)
        {
            return json;
        }

        if (state.SetAside is not null)
        {
            return Fit(state with { SetAside = null });
        }

        // The sites' known classes are dropped next, because the controller needs the rest.
        var bare = work.ConvertAll(static report => report with { Known = null });
        if (Cut(work, whole => Write(all with { Work = [.. whole, .. bare.Skip(whole.Count)] })) is { } shorter)
        {
            return shorter.Json;
        }

        // The controller can infer the phase of a worker that is left out, but not its checkpoint.
        bare = [.. bare.OrderBy(static report => report.Checkpoint is null)];
        var counted = all with { WorkCount = Count(work) };
        var refused = counted.Config?.Refused ?? [];
        return Cut(bare, reports => Write(counted with { Work = reports }))?.Json
            // Only the configuration report can still be too long, so it is not null.
            ?? Cut(refused, keys => Write(counted with { Work = [], Config = counted.Config! with { Refused = keys } }))?.Json
            ?? Write(counted with { Work = [], Config = null });
    }

    /// <summary>Workers by phase.</summary>
    public static Dictionary<string, int> Count(IEnumerable<WorkReport> work) =>
        work.CountBy(report => report.Phase)
            .ToDictionary(count => count.Key.ToString().ToLowerInvariant(), count => count.Value, StringComparer.Ordinal);

    /// <summary>Shortens a reason to at most 200 characters.</summary>
    public static string? Short(string? reason) => reason is { Length: > LongestReason } ? reason[..(LongestReason - 1)] + "…" : reason;

    // The faults stay, so that doctor is not ok without a check.
    private static byte[] FitSummary(AgentBirth birth, IReadOnlyDictionary<string, TelemetryFigures> figures)
    {
        var faulty = figures.Where(static one => !TelemetryHealth.IsWell(one.Value)).ToList();
        var summary = new TelemetrySummary { Count = figures.Count, Faulty = faulty.Count };
        return Cut(faulty, worst =>
            Write(birth with { TelemetrySummary = summary with { Worst = worst.ToDictionary(StringComparer.Ordinal) } })
        )?.Json
            ?? Fit(birth with { TelemetrySummary = summary });
    }

    // Finds the longest prefix of a list whose JSON fits, by binary search; null if even the empty list does not fit.
    private static (byte[] Json, int Kept)? Cut<T>(IReadOnlyList<T> items, Func<IReadOnlyList<T>, byte[]> write)
    {
        var fits = -1;
        var tooMany = items.Count + 1;
        byte[] best = [];
        for (var tried = items.Count; tooMany - fits > 1; tried = (fits + tooMany) / 2)
        {
            var json = write([.. items.Take(tried)]);
            if (json.Length <= s_limit)
            {
                fits = tried;
                best = json;
            }
            else
            {
                tooMany = tried;
            }
        }

        return fits < 0 ? null : (best, fits);
    }

    private static byte[] Write(AgentBirth birth) => FleetJson.Write(birth, FleetJson.Default.AgentBirth);

    private static byte[] Write(AgentState state) => FleetJson.Write(state, FleetJson.Default.AgentState);
}
