using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Waiting;

namespace FlameEdge.Agent;

/// <summary>
/// Publishes the agent's metrics regularly. The broker's reply shows that the broker is reachable. Without a reply, it counts as offline.
/// </summary>
internal sealed class Heartbeat(AgentCore core, TaskReconciler tasks)
{
    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_postBound = TimeSpan.FromSeconds(5);

    /// <summary>The time between two heartbeats: a third of the shortest lease, at most 10 s.</summary>
    public TimeSpan Interval => tasks.Jobs.Select(job => job.Lease / 3).Append(s_longest).Min();

    /// <summary>Publishes heartbeats until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var time = core.Setup.Time;
        while (true)
        {
            if (core.Setup.Contact.IsConnected)
            {
                await PostAsync(cancellationToken);
            }

            // Waits in small steps, because a job with a shorter lease may arrive meanwhile.
            var postedAt = time.GetTimestamp();
            do
            {
                await Task.Delay(TimeSpan.FromSeconds(Math.Min(1, Interval.TotalSeconds)), time, cancellationToken);
            } while (time.GetElapsedTime(postedAt) < Interval);
        }
    }

    private async Task PostAsync(CancellationToken cancellationToken)
    {
        var vitals = core.Setup.Vitals?.Measure() ?? default;
        var live = core.Setup.Live();
        var metrics = new AgentMetrics
        {
            Agent = core.Agent.Value,
            Incarnation = core.Incarnation,
            BytesToday = core.Setup.Bytes?.BytesToday ?? 0,
            MemoryBytes = vitals.MemoryBytes,
            Processor = vitals.Processor is { } share ? Math.Round(share, 3) : null,
            TemperatureCelsius = vitals.TemperatureCelsius,
            Workers = NoticeSize.Count(tasks.Reports),
            Telemetry = core.Setup.Telemetry(),
            Devices = live?.Devices,
            Alarms = live is { Alarms.Count: > 0 } ? live.Alarms : null,
            Incidents = live is { Incidents.Count: > 0 } ? live.Incidents : null,
            Windows = live?.Windows,
            QueueDrops = Queues.Dropped.Count > 0 ? Queues.Dropped : null,
        };
        var json = FleetJson.Write(metrics, FleetJson.Default.AgentMetrics);
        await core.Setup.TryPostAsync(BulletinTopic.OfFleet(core.Agent, BulletinKind.Metrics), json, s_postBound, cancellationToken);
    }
}
