using FlameEdge.Collaborative.Live;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A site without neighbours: what the same machine's windows and answers teach.</summary>
internal static class AloneSite
{
    private static readonly DatasetSpec s_dataset = new() { Id = new("alone") };

    /// <summary>The share of windows that it names rightly.</summary>
    public static async Task<double> RunAsync(WatchedMachine machine, WorkerId twin, JobSpec job, int windows)
    {
        var clock = new FakeTimeProvider();
        var alone = job with { Canoe = job.Canoe with { Numbers = new Dictionary<string, double> { ["collaborates"] = 0 } } };
        var site = SharedSite.Of(alone, twin.Value, SimulatedYear.Description, 0, clock);
        IFollowedDatasets followed = machine;
        var rows = new LiveRows("alone", new RowMaker(SimulatedYear.Description), site, clock);
        await followed.FollowAsync(s_dataset, rows, withPast: true, CancellationToken.None);
        var past = rows.Count;
        for (var window = 0; window < windows; window++)
        {
            clock.Advance(SimulatedYear.Step);
            await followed.PassAnswersAsync(s_dataset, CancellationToken.None);
            while (rows.Take() is { } batch)
            {
                site.IsAsking = past <= 0;
                past -= batch.Labels.Length;
                site.Learn(batch);
            }

            if (site.IsReviewDue)
            {
                site.Review();
            }

            machine.Show();
        }

        return machine.Accuracy;
    }
}
