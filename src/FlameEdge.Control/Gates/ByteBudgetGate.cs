using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Enforces the daily byte limit. No worker runs once it is used up. On a metered line, a worker starts only if enough bytes are left for
/// it.
/// </summary>
/// <param name="dailyBytes">Bytes a day, both ways.</param>
/// <param name="isMetered">True if traffic costs money.</param>
/// <param name="budget">Counts the day's bytes.</param>
/// <param name="sources">Lists the running workers.</param>
internal sealed class ByteBudgetGate(long dailyBytes, bool isMetered, ByteBudget budget, GateSources sources) : IWorkGate
{
    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var needs = ThreadGate.RoleOf(job, worker).Needs.DailyBytes ?? 0;
        if (needs > dailyBytes)
        {
            return new($"bytes a day: needs {Figures.Megabytes(needs)}, at most {Figures.Megabytes(dailyBytes)} here", IsForGood: true);
        }

        var left = dailyBytes - budget.BytesToday;
        if (left <= 0)
        {
            return new($"bytes a day: the limit of {Figures.Megabytes(dailyBytes)} is used up; continues tomorrow", IsForGood: false);
        }

        return isMetered && needs > left && !sources.Running().Contains((job.Name, worker.Id))
            ? new(
                $"bytes a day: needs {Figures.Megabytes(needs)}, {Figures.Megabytes(left)} are left on this metered line; starts tomorrow",
                IsForGood: false
            )
            : null;
    }
}
