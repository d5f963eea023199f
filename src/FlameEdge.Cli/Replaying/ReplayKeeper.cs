using FlameEdge.Diagnostics;
using FlameEdge.LiteDb;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Reading;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Replaying;

/// <summary><c>--keep</c>: writes what a replay has learned into the state of an agent.</summary>
internal sealed class ReplayKeeper : IAsyncDisposable
{
    private readonly ReplayRequest _request;
    private readonly bool _hasDevices;
    private readonly string _folder;
    private readonly LiteDbStateStore _state;

    private ReplayKeeper(ReplayRequest request, AgentFile agent)
    {
        _request = request;
        _hasDevices = agent.Settings.ReadDataset().HasDevices;
        if (!_hasDevices && request.Kept.Count > 1)
        {
            throw new TopologyException($"--keep: the dataset '{agent.Settings.Name}' has only one device; name one");
        }

        if (FormOf(agent.Settings) != FormOf(agent.Settings.With(request.Changes)))
        {
            throw new TopologyException(
                $"--keep: --set changes the fields, the features or the window of '{agent.Settings.Name}', "
                    + $"so the agent could not use what is learned; make that change in {request.Telemetry}"
            );
        }

        _folder = request.State ?? agent.State;
        try
        {
            _state = LiteDbStateStore.Open(Path.Combine(_folder, "agent"), NullLogger.Instance);
        }
        catch (StateException error)
        {
            throw new StateException(
                $"--keep: {error.Message.TrimEnd('.')}. Stop the agent, run this command as its user, and name its folder with --state",
                error
            );
        }
    }

    /// <summary>
    /// Opens the agent's state, so that a running agent is noticed before the replay. Returns null without <c>--keep</c>.
    /// </summary>
    /// <exception cref="TopologyException">The agent could not use what is learned.</exception>
    /// <exception cref="StateException">The state cannot be opened.</exception>
    public static ReplayKeeper? Open(ReplayRequest request, AgentFile agent) => request.Kept.Count == 0 ? null : new(request, agent);

    /// <summary>Checks that the recording contains every device of <c>--keep</c>.</summary>
    /// <exception cref="TopologyException">A device is missing.</exception>
    public void Check(ReplaySetup setup)
    {
        if (_request.Kept.FirstOrDefault(name => !setup.Plan.Devices.Contains(RecordedAs(name, setup))) is { } lacking)
        {
            throw new TopologyException(
                $"--keep {lacking}: the recording has no such device; choose from {RecordingRemarks.ListOf(setup.Plan.Devices)}"
            );
        }
    }

    /// <summary>Stores all devices, or none if one has too few rows.</summary>
    /// <exception cref="DatasetException">The replay has learned too little.</exception>
    public async Task KeepAsync(Replay replay, ReplayOutcome outcome, DateTimeOffset now, CancellationToken cancellationToken)
    {
        foreach (var name in _request.Kept)
        {
            if (!await KeptKnowledge.IsLearnedAsync(replay, RecordedAs(name, outcome.Setup), cancellationToken))
            {
                throw new DatasetException(
                    $"--keep {name}: the recording ends without a limit for alarms of this device, so nothing is stored; "
                        + "play two days or more, and end the rows of all devices at about the same time"
                );
            }
        }

        foreach (var name in _request.Kept)
        {
            var recorded = RecordedAs(name, outcome.Setup);
            if (await new KeptKnowledge(replay, _state).StoreAsync(recorded, _hasDevices ? name : string.Empty, now, cancellationToken))
            {
                outcome.Setup.Notes.Add(
                    $"The agent in {_folder} already knew {name}. The recording replaces its history and what was usual for it."
                );
            }

            if (outcome.Unusual.Any(alarm => alarm.Device == recorded && alarm.IsOpen))
            {
                outcome.Setup.Notes.Add(
                    $"{name} is in alarm at the end of the recording. If it still behaves so, the agent raises an alarm."
                );
            }

            outcome.Kept.Add(name);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _state.DisposeAsync();

    // The only device of a recording can be kept under any name.
    private static string RecordedAs(string name, ReplaySetup setup) => setup.Plan.Devices is [var only] ? only : name;

    private static (string Form, double? Step) FormOf(ReplaySettings settings) =>
        (MonitorRules.Of(settings.ReadMonitor(), settings.ReadDataset()).Form.Key(), settings.ReadDataset().Window.Step);
}
