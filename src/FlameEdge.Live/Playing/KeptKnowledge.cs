using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.Running;
using FlameEdge.State;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing;

/// <summary>Copies what a replay has learned about a device into an agent's state, so that alarms work from the first day.</summary>
/// <param name="replay">A replay that has ended.</param>
/// <param name="agent">The state of an agent that does not run.</param>
internal sealed class KeptKnowledge(Replay replay, IStateStore agent)
{
    private readonly MonitorRules _terms = replay.Terms;

    /// <summary>True if the replay has learned a limit for alarms of this device.</summary>
    public static async Task<bool> IsLearnedAsync(Replay replay, string recorded, CancellationToken cancellationToken) =>
        replay.Named(recorded)?.StillHasLimit == true
        && await FindAsync(replay.State, replay.Terms, recorded, cancellationToken) is not null;

    /// <summary>
    /// Stores the usual behaviour and the history, which replace those that the agent has for the device. The device's alarm and pause
    /// stay.
    /// </summary>
    /// <param name="recorded">The device in the recording; see <see cref="IsLearnedAsync"/>.</param>
    /// <param name="name">The device's name at the agent; empty for the only device of a dataset.</param>
    /// <returns>True if the agent knew the device before.</returns>
    /// <exception cref="StateException">The state cannot be read or written.</exception>
    public async Task<bool> StoreAsync(string recorded, string name, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var learned = await FindAsync(replay.State, _terms, recorded, cancellationToken)
            ?? throw new InvalidOperationException($"The replay does not know '{recorded}'.");
        var known = await FindAsync(agent, _terms, name, cancellationToken);
        var memory = (known ?? await NewAsync(ComposedText.Of(name), now, cancellationToken)) with
        {
            WatchedSeconds = learned.WatchedSeconds,
            Silence = learned.Silence,
            Usual = learned.Usual is { } usual ? usual with { Held = null, Hold = usual.Hold?.WithoutAlarm() } : null,
            Checks = learned.Checks,
            Unusual = new() { StepSeconds = learned.Unusual?.StepSeconds ?? 0 },
            FitSeconds = learned.FitSeconds,
        };

        // The history is stored first. Otherwise, after a failure between the two writes, the agent would refit the new ranges without
        // rows.
        await StoreHistoryAsync(learned.Level, replay.Named(recorded)?.LastRow ?? replay.Now, memory.Level, now, cancellationToken);
        var store = new MonitorStore(agent);
        await store.SaveAsync(_terms.Dataset, [(memory.Level, memory)], cancellationToken);
        await store.CopyAsync(int.MaxValue, cancellationToken);
        return known is not null;
    }

    private static async Task<DeviceMemory?> FindAsync(
        IStateStore state,
        MonitorRules terms,
        string name,
        CancellationToken cancellation
    ) =>
        (await new MonitorStore(state).LoadAsync(cancellation)).FirstOrDefault(memory =>
            memory.Dataset == terms.Dataset && memory.Name == ComposedText.Of(name)
        );

    private async Task<DeviceMemory> NewAsync(string name, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var others = (await new MonitorStore(agent).LoadAsync(cancellationToken)).Where(other => other.Dataset == _terms.Dataset).ToList();
        var level = DeviceName.LevelsOf(name).First(free => !others.Exists(other => other.Level == free));
        return new()
        {
            Name = name,
            OwnLevel = level == DeviceName.LevelOf(name) ? null : level,
            Dataset = _terms.Dataset,
            Since = now,
        };
    }

    // An agent reads only the last seven days. The rows are moved there by whole days, so they keep their time of day.
    private async Task StoreHistoryAsync(
        string from,
        DateTimeOffset last,
        string to,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var rows = await replay.History.ReadAsync(from, last - LiveHistory.Remembered, last, cancellationToken);
        var shift = TimeSpan.FromDays(Math.Floor((now - last).TotalDays));
        var history = new LiveHistory(agent, _terms.Dataset, _terms.Values);
        await history.DropAsync(to, cancellationToken);
        await history.AddAsync([.. rows.Select(row => (to, row with { Time = row.Time + shift }))], cancellationToken);
        await new HourHistory(agent, _terms.Dataset, _terms.Values, history).RedoAsync(cancellationToken);
    }
}
