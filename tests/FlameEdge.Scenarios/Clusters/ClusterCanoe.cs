using FlameEdge.Control.Jobs;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Clusters;

/// <summary>A Canoe job whose first site meets a new class 25 s after its start, and needs the directory and a neighbour then.</summary>
internal static class ClusterCanoe
{
    public const string Name = "canoe-on-cluster";

    private const int BatchesAfter = 60;
    private const string Accepted = "\"accepted\":true";

    /// <summary>Starts it, and returns a check that waits for its end and demands that the site got help.</summary>
    public static async Task<Func<Task>> StartAsync(FleetBench fleet)
    {
        List<string> datasets = [];
        foreach (var (site, agent) in ClusterFleet.Agents.Index())
        {
            // The warm-up has no pace, so the same classes go on for as many batches again.
            int[] classes = site == 0 ? [0, 1] : [0, 1, 2];
            var rows = Corners.Csv($"warm-{site}", classes, 0) + Corners.Csv($"rows-{site}", classes, BatchesAfter).Split('\n', 2)[1];
            await File.WriteAllTextAsync(fleet.PathOf(agent, "data", $"rows-{site}.csv"), rows);
            datasets.Add($$"""{ "name": "rows-{{site}}", "path": "rows-{{site}}.csv", "label": "label", "agents": "{{agent}}" }""");
        }

        var former = fleet.StatusOf(Name)?.Generation;
        var known = fleet.History.Length;
        await fleet.SubmitAsync(CanoeJobs.OfCorners(Name, "mqtt", string.Join(", ", datasets), """ "batchesPerSecond": 6, """));
        await fleet.UntilAsync(
            (jobs, _) => jobs.GetValueOrDefault(Name) is { State: JobPhase.Running } job && job.Generation != former,
            "Canoe to run"
        );
        return async () =>
        {
            await fleet.UntilAsync(Name, JobPhase.Completed);
            Assert.True(fleet.History[known..].Contains(Accepted, StringComparison.Ordinal), $"No site got help.\n{fleet.History}");
        };
    }
}
