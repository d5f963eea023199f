using System.Text;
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
/// <param name="collector">What they watch.</param>
/// <param name="host">The agent that they run in.</param>
public sealed class LiveMonitors(TelemetryCollector collector, MonitorHost host) : IAsyncDisposable
{
    private const int LongestCommand = 1024;
    private static readonly TimeSpan Turn = TimeSpan.FromSeconds(1);

    // After a longer stall of this loop, missing messages do not count as silence.
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMinutes(1);
    private readonly MonitorStore store = new(host.State);
    private readonly Signal hurry = new();
    private readonly AsyncLock gate = new();
    private readonly TaskCompletionSource needed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource listening = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile MonitorRun[] monitors = [];
    private bool isBegun;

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
                      select MonitorTerms.Of(monitor, dataset) with { IsMetered = isMetered }).ToList();
        using (await gate.EnterAsync(cancellationToken))
        {
            var kept = monitors.Where(monitor => wanted.Any(terms => terms.IsSame(monitor.Monitor.Terms))).ToList();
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

            foreach (var ended in monitors.Except(kept))
            {
                await ended.EndAsync(cancellationToken);
                await host.TryPostAsync(ended.ModelTopic, null, cancellationToken);
            }

            var known = await store.LoadAsync(cancellationToken);
            foreach (var terms in added)
            {
                var monitor = new DatasetMonitor(
                    terms, host.Time, terms.IsAnnounced ? new DeviceAnnouncement(host.Board, host.Agent, terms).Of : null)
                    { Hurry = hurry.Send };
                monitor.Restore(known.Where(memory => memory.Dataset == terms.Dataset));
                kept.Add(new(monitor, host with { LearnerOf = collector.LearnerOf }));
            }

            monitors = [.. kept];
            LiveMetrics.Watch(host.Agent.Value, () => Figures?.Devices);
            isBegun = true;
            await collector.ObserveAsync(Of, cancellationToken);
            await ClearAsync([.. known.Where(memory => memory.IsPosted && !wanted.Any(terms => terms.Dataset == memory.Dataset))], cancellationToken);
        }

        if (monitors.Length > 0)
        {
            needed.TrySetResult();
        }

        hurry.Send();
    }

    /// <summary>Tells what the monitors find, and does what people want, until cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => TaskGroup.RunAsync(cancellationToken, TurnAsync, ListenAsync);

    /// <summary>Writes what the monitors know. What they have posted stays: the agent comes back.</summary>
    public async ValueTask DisposeAsync()
    {
        using var held = await gate.EnterAsync(CancellationToken.None);
        foreach (var monitor in monitors)
        {
            await monitor.EndAsync(CancellationToken.None);
        }

        LiveMetrics.Unwatch(host.Agent.Value);
    }

    private DatasetMonitor? Of(string dataset) => Array.Find(monitors, run => run.Monitor.Terms.Dataset == dataset)?.Monitor;

    private bool IsListening(MonitorRun run) => host.IsListening() && collector.IsReading(run.Monitor.Terms.Dataset);

    private async Task TurnAsync(CancellationToken cancellationToken)
    {
        // Who sees a device's first state may answer at once.
        await listening.Task.WaitAsync(cancellationToken);
        var turnedAt = host.Time.GetTimestamp();
        var hurried = Task.CompletedTask;
        while (true)
        {
            // Without monitors nothing turns.
            await Deadline.TryAsync(
                monitors.Length == 0 ? Timeout.InfiniteTimeSpan : Turn, host.Time, hurried.WaitAsync, cancellationToken);
            hurried = hurry.Next;
            using (await gate.EnterAsync(cancellationToken))
            {
                foreach (var monitor in monitors)
                {
                    if (!IsListening(monitor) || host.Time.GetElapsedTime(turnedAt) > LongestStall)
                    {
                        monitor.Monitor.Excuse();
                    }

                    await monitor.TurnAsync(cancellationToken);
                }
            }

            turnedAt = host.Time.GetTimestamp();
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

            await store.SaveAsync(devices.Key, [.. devices.Select(memory => (memory.Level, (DeviceMemory?)(memory with { IsPosted = false, IsAnnounced = false, Alarm = null, Question = null })))], cancellationToken);
        }
    }

    // Only where there are monitors: other agents need no rights for it.
    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        await needed.Task.WaitAsync(cancellationToken);
        while (true)
        {
            try
            {
                await using var messages = host.Board.WatchAsync(host.Agent, [LiveKind.Command, LiveKind.Answer, LiveKind.HomeAssistant], cancellationToken).GetAsyncEnumerator(cancellationToken);
                var next = messages.MoveNextAsync();
                listening.TrySetResult(); // The subscription is on its way, and what is posted comes after it.
                while (await next)
                {
                    await ObeyAsync(messages.Current, cancellationToken);
                    next = messages.MoveNextAsync();
                }
            }
            catch (ChannelException exception)
            {
                host.Tell($"monitors receive no commands: {exception.Message}");
            }

            await Task.Delay(AskAgainAfter, host.Time, cancellationToken);
        }
    }

    private async Task ObeyAsync(LiveMessage message, CancellationToken cancellationToken)
    {
        if (message.Topic.Kind == LiveKind.HomeAssistant)
        {
            // It has started: some brokers give its subscription nothing that is retained.
            foreach (var run in message.Payload.Span.SequenceEqual("online"u8) ? monitors : [])
            {
                run.Monitor.AnnounceAgain();
            }

            return;
        }

        // A retained command would be obeyed at every start.
        if (message.IsRetained)
        {
            return;
        }

        var text = Encoding.UTF8.GetString(message.Payload.Span[..Math.Min(message.Payload.Length, LongestCommand)]);
        var why = Of(message.Topic.Dataset) is { } monitor
            ? (message.Topic.Kind == LiveKind.Answer ? monitor.Answer(message.Topic.Device, text) : monitor.Command(message.Topic.Device, text))
            : $"there is no monitor of '{message.Topic.Dataset}'";
        if (why is not null)
        {
            await host.RefuseAsync(message.Topic, why, cancellationToken);
        }
    }
}
