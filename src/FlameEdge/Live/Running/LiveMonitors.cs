using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.HomeAssistant;
using FlameEdge.Live.Running;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting.Monitoring;

/// <summary>The monitors of an agent: they see its sensors' data as it arrives, and tell people what it shows.</summary>
public sealed class LiveMonitors : IAsyncDisposable
{
    // After a longer stall of this loop, missing messages do not count as silence.
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(5);

    // The last turn also posts, and the broker may be away.
    private static readonly TimeSpan LongestLastTurn = TimeSpan.FromSeconds(5);

    private readonly TelemetryCollector collector;
    private readonly MonitorHost host;
    private readonly MonitorStore store;
    private readonly TrackedBoard board;
    private readonly RetainedKeeper retained;
    private readonly RequestListener requests;
    private readonly Signal hurry = new();
    private readonly AsyncLock gate = new();
    private readonly TaskCompletionSource needed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource turned = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Dictionary<string, (string? Prefix, string? Id)> discoveries = [];
    private volatile MonitorRun[] monitors = [];
    private bool isBegun;

    /// <summary>Creates monitors that watch nothing yet.</summary>
    /// <param name="collector">What they watch.</param>
    /// <param name="host">The agent that they run in.</param>
    public LiveMonitors(TelemetryCollector collector, MonitorHost host)
    {
        this.collector = collector;
        board = new(host.Board);
        this.host = host with { Board = board };
        store = new(host.State);
        retained = new(host, board);
        requests = new(host, () => monitors.Select(static run => run.Monitor), turned.Task);
    }

    /// <summary>What they watch at present, for the agent's metrics; null without monitors. Safe to ask on any thread.</summary>
    public LiveFigures? Figures => LiveFigures.Of([.. monitors.Select(static run => run.Monitor)]);

    /// <summary>Watches by these settings from now on. What ended monitors have posted is taken down; what they knew stays on disk.</summary>
    /// <param name="settings">The monitors, each of one of the datasets.</param>
    /// <param name="datasets">What is collected, as the collector knows it already.</param>
    /// <param name="isMetered">Whether messages cost money.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <exception cref="StateException">The state cannot be read or written.</exception>
    public async Task ApplyAsync(IReadOnlyList<MonitorSettings> settings, IReadOnlyList<TelemetrySettings> datasets, bool isMetered, CancellationToken cancellationToken)
    {
        var wanted = (from monitor in settings
                      from dataset in datasets
                      where dataset.Name == monitor.Dataset
                      select MonitorTerms.Of(monitor, dataset) with
                      {
                          IsMetered = isMetered,
                          SendsHistory = host.SendsHistory,
                          IsCluster = host.IsCluster,
                          Zone = host.Time.LocalTimeZone,
                          Added = collector.AddedTo(dataset.Name),
                      }).ToList();
        var announced = settings.DistinctBy(static monitor => monitor.Dataset)
            .ToDictionary(static one => one.Dataset, static one => (one.Discovery, one.DiscoveryId), StringComparer.Ordinal);
        using (await gate.EnterAsync(cancellationToken))
        {
            var kept = monitors.Where(monitor => wanted.Any(terms =>
                terms.IsSame(monitor.Monitor.Terms) && discoveries.GetValueOrDefault(terms.Dataset) == announced[terms.Dataset])).ToList();
            var added = wanted.Where(terms => kept.TrueForAll(monitor => !terms.IsSame(monitor.Monitor.Terms))).ToList();
            if (isBegun && added.Count == 0 && kept.Count == monitors.Length)
            {
                // The datasets may have been opened anew.
                await collector.ObserveAsync(Of, cancellationToken);
                return;
            }

            if (host.Models is { } models)
            {
                await models.UseAsync(wanted.Where(terms => LearnedModelName.Read(terms.Model ?? string.Empty) is not null).ToDictionary(terms => terms.Dataset, terms => terms.Model!, StringComparer.Ordinal), cancellationToken); // not null: it was read
            }

            if (!isBegun)
            {
                await retained.LoadAsync(cancellationToken);
            }

            foreach (var ended in monitors.Except(kept))
            {
                await ended.EndAsync(cancellationToken);
                board.Disown(ended.Monitor.Terms.Dataset);
                await host.TryPostAsync(ended.ModelTopic, null, cancellationToken);
            }

            var known = await store.LoadAsync(cancellationToken);
            discoveries = announced;
            monitors = [.. kept, .. added.Select(terms => Start(terms, known))];
            LiveMetrics.Watch(host.Agent.Value, () => Figures?.Devices);
            isBegun = true;
            await collector.ObserveAsync(Of, cancellationToken);
            await ClearAsync([.. known.Where(memory => memory.IsPosted && !wanted.Any(terms => terms.Dataset == memory.Dataset))], cancellationToken);
            if (monitors.Length == 0)
            {
                await retained.TidyAsync(isUrgent: true, cancellationToken);
            }
        }

        if (monitors.Length > 0)
        {
            needed.TrySetResult();
        }

        hurry.Send();
    }

    /// <summary>Tells what the monitors find, and does what people want, until cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => TaskGroup.RunAsync(cancellationToken, TurnAsync, ListenAsync, LookAsync);

    /// <summary>Writes what the monitors know. What they have posted stays: the agent comes back.</summary>
    public async ValueTask DisposeAsync()
    {
        using var held = await gate.EnterAsync(CancellationToken.None);
        var confirm = requests.Confirm;
        foreach (var monitor in monitors)
        {
            if (monitor.Monitor.Requests.Answers.HasMore)
            {
                await Deadline.TryAsync(LongestLastTurn, host.Time, monitor.TurnAsync, CancellationToken.None);
            }

            await monitor.EndAsync(CancellationToken.None);
        }

        ConfirmIfStored(confirm);
        if (board.HasNews && turned.Task.IsCompleted && !board.HasLeftovers)
        {
            await retained.SaveAsync(CancellationToken.None);
        }

        LiveMetrics.Unwatch(host.Agent.Value);
    }

    private MonitorRun Start(MonitorTerms terms, IReadOnlyList<DeviceMemory> known)
    {
        DeviceAnnouncement? announcement = null;
        if (discoveries[terms.Dataset] is ({ } prefix, var id))
        {
            board.DiscoveryPrefixes[terms.Dataset] = prefix;
            announcement = new(host.Board, host.Agent, terms) { Id = id, Entities = retained.EntitiesOf(terms.Dataset), Warn = host.Tell };
        }

        var monitor = new DatasetMonitor(terms, host.Time, announcement is null ? null : announcement.Of) { Hurry = hurry.Send };
        monitor.Restore(known.Where(memory => memory.Dataset == terms.Dataset));
        return new(monitor, host with { LearnerOf = collector.LearnerOf });
    }

    private DatasetMonitor? Of(string dataset) => Array.Find(monitors, run => run.Monitor.Terms.Dataset == dataset)?.Monitor;

    // A device is silent only if its messages could have come.
    private void ExcuseDeafness(DatasetMonitor monitor, bool hasStalled)
    {
        if (!host.IsListening())
        {
            monitor.Excuse(host.BrokerQuiet());
        }
        else if (hasStalled || !collector.IsReading(monitor.Terms.Dataset))
        {
            monitor.Excuse();
        }
        else if (monitor.WaitsForBroker(host.BrokerQuiet()))
        {
            host.Ping();
        }
    }

    private async Task TurnAsync(CancellationToken cancellationToken)
    {
        // Who sees a device's first state may answer at once.
        await requests.Listening.WaitAsync(cancellationToken);
        var turnedAt = host.Time.GetTimestamp();
        var hurried = Task.CompletedTask;
        var pause = DatasetMonitor.Turn;
        while (true)
        {
            // Without monitors nothing turns.
            await Deadline.TryAsync(
                monitors.Length == 0 ? Timeout.InfiniteTimeSpan : pause, host.Time, hurried.WaitAsync, cancellationToken);
            hurried = hurry.Next;
            using (await gate.EnterAsync(cancellationToken))
            {
                var confirm = requests.Confirm;
                pause = DatasetMonitor.Turn;
                foreach (var monitor in monitors)
                {
                    if (monitor.Monitor.UntilTurn is var left && left > TimeSpan.Zero && !monitor.Monitor.Requests.Answers.HasMore)
                    {
                        // A timer counts whole milliseconds, and must not end before the turn is due.
                        pause = TimeSpan.FromMilliseconds(Math.Ceiling(Math.Min(pause.TotalMilliseconds, left.TotalMilliseconds)));
                        await monitor.TurnFreshAsync(cancellationToken);
                        continue;
                    }

                    ExcuseDeafness(monitor.Monitor, hasStalled: host.Time.GetElapsedTime(turnedAt) > LongestStall);
                    await monitor.TurnAsync(cancellationToken);
                }

                ConfirmIfStored(confirm);
                await retained.TidyAsync(isUrgent: monitors.Length == 0, cancellationToken);
            }

            turned.TrySetResult();
            turnedAt = host.Time.GetTimestamp();
        }
    }

    // A turn stores the effect of all earlier requests, unless it has left answers for the next one.
    private void ConfirmIfStored(Action? confirm)
    {
        if (!Array.Exists(monitors, static run => run.Monitor.Requests.Answers.HasMore))
        {
            confirm?.Invoke();
        }
    }

    private async Task ClearAsync(IReadOnlyList<DeviceMemory> ended, CancellationToken cancellationToken)
    {
        foreach (var devices in ended.GroupBy(memory => memory.Dataset, StringComparer.Ordinal))
        {
            var levels = devices.Select(memory => memory.Level).Append(LiveTopic.All).Distinct();
            foreach (var level in levels)
            {
                foreach (var kind in DevicePosts.RetainedKinds(devices.Any(static memory => memory.IsAnnounced)))
                {
                    await host.TryPostAsync(new(host.Agent, devices.Key, level, kind), null, cancellationToken);
                }
            }

            var cleared = devices.Select(memory => memory with { IsPosted = false, IsAnnounced = false, Alarm = null, Question = null });
            await store.SaveAsync(devices.Key, [.. cleared.Select(memory => (memory.Level, (DeviceMemory?)memory))], cancellationToken);
            await store.CopyAsync(int.MaxValue, cancellationToken);
        }
    }

    // Only where there are monitors: other agents need no rights for it.
    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        await needed.Task.WaitAsync(cancellationToken);
        await requests.RunAsync(cancellationToken);
    }

    // The state may be older than what the broker retains: it was lost, or restored from a backup.
    private async Task LookAsync(CancellationToken cancellationToken)
    {
        await turned.Task.WaitAsync(cancellationToken);
        IReadOnlyCollection<string> prefixes;
        using (await gate.EnterAsync(cancellationToken))
        {
            prefixes = retained.DiscoveryPrefixes;
        }

        var found = await host.FindRetained(prefixes, cancellationToken);
        using (await gate.EnterAsync(cancellationToken))
        {
            retained.Take(found);
        }

        if (found.Count > 0)
        {
            hurry.Send();
        }

        // The end of one loop would end the others.
        await Task.Delay(Timeout.InfiniteTimeSpan, host.Time, cancellationToken);
    }
}
