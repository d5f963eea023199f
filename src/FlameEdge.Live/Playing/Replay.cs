using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Running;
using FlameEdge.State;

namespace FlameEdge.Live.Playing;

/// <summary>Plays a recording through the agent's own monitor, on the recording's clock.</summary>
internal sealed class Replay
{
    private readonly SteppedClock _clock;
    private readonly DatasetMonitor _monitor;
    private readonly MonitorRun _run;
    private readonly ReplayIntake _intake;
    private readonly PlayedDevice[] _devices;
    private readonly Dictionary<string, PlayedDevice[]> _byName;

    // The devices that have had a row or a tick since the last turn.
    private readonly List<PlayedDevice> _changed = [];
    private readonly TurnTimes _turns = new();
    private DateTimeOffset _turnedAt;
    private bool _hasNews;

    /// <param name="start">The time of the first row.</param>
    /// <param name="takeWindow">Receives each window. Those of one device come in order.</param>
    /// <param name="report">Receives the lines that an agent would log about the windows.</param>
    public Replay(ReplayPlan plan, DateTimeOffset start, Action<PlayedWindow> takeWindow, Action<string> report)
    {
        _clock = new(start);
        _turnedAt = start;
        Terms = MonitorRules.Of(plan.Monitor, plan.Dataset) with { Model = null, HasDevices = true, IsReplayed = true, Zone = plan.Zone };
        _monitor = new(Terms, _clock);
        _intake = new(plan, _monitor, report);
        _devices = [.. plan.Devices.Select((name, place) => new PlayedDevice(place, name, takeWindow))];
        _byName = _devices
            .GroupBy(static device => ComposedText.Of(device.Name), StringComparer.Ordinal)
            .ToDictionary(static named => named.Key, static named => named.ToArray(), StringComparer.Ordinal);
        History = new(Terms.Values.Count);
        var host = new MonitorHost
        {
            Agent = new("replay"),
            Board = new NoBoard(),
            State = State,
            DataFolder = string.Empty,
            Open = static (_, _, _, _) => throw new InvalidOperationException("A replay opens no model."),
            IsListening = static () => true,
            Refuse = static (_, _, _) => Task.CompletedTask,
            Tell = report,
            Time = _clock,
        };
        _run = new(_monitor, host, History);
    }

    /// <summary>The monitor's rules.</summary>
    public MonitorRules Terms { get; }

    /// <summary>Answers the false alarms; null for no answers.</summary>
    public PlayedShift? Shift { get; init; }

    /// <summary>The windows of the last days.</summary>
    public PlayedHistory History { get; }

    /// <summary>At the end, the devices as an agent would have stored them.</summary>
    public IStateStore State { get; } = new MemoryStateStore();

    /// <summary>The recording's present time.</summary>
    public DateTimeOffset Now => _clock.Now;

    /// <summary>Windows so far.</summary>
    public long Windows => _monitor.Windows;

    /// <inheritdoc cref="ReplayIntake.Gaps"/>
    public long Gaps => _intake.Gaps;

    /// <inheritdoc cref="ReplayIntake.FailedReads"/>
    public IEnumerable<(string Field, long Count)> FailedReads => _intake.FailedReads;

    /// <summary>After the last row, the incidents in the order of their starts. Those of missing values alone are left out.</summary>
    public IReadOnlyList<PlayedIncident> Incidents { get; private set; } = [];

    /// <summary>The unusual behaviour that was like a false alarm, in the order of its starts.</summary>
    public IReadOnlyList<CoveredAlarm> Covered => [.. _devices.SelectMany(static device => device.Covered).OrderBy(static one => one.From)];

    /// <summary>The device of this name; null for none.</summary>
    public PlayedDevice? Named(string name) =>
        Array.Find(_byName.GetValueOrDefault(ComposedText.Of(name)) ?? [], device => device.Name == name);

    /// <summary>Plays all rows, once.</summary>
    /// <param name="rows">The rows, ordered by time.</param>
    /// <returns>The alarms, in the order in which they were published.</returns>
    public async Task<IReadOnlyList<PlayedAlarm>> PlayAsync(IEnumerable<RecordedRow> rows, CancellationToken cancellationToken)
    {
        foreach (var row in rows)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var device = _devices[row.Device];
            if (row.Time > Now || device.NewWindows > 0)
            {
                while (StepTowards(row.Time))
                {
                    await BeginTurnAsync(cancellationToken);
                    EndTurn();
                }
            }

            Note(device);
            device.LastRow = row.Time;
            device.NewWindows += _intake.Take(row);
            _hasNews |= device.NewWindows > 0 || Now - _turnedAt >= TurnTimes.Second;
            if (Array.Exists(row.Values, double.IsNaN))
            {
                // A field passes its limit of silence just after a row.
                _turns.Add(Now + TurnTimes.Second);
            }
        }

        Array.ForEach(_devices, Note);
        await BeginTurnAsync(cancellationToken);
        EndTurn();
        await _run.EndAsync(cancellationToken);
        var alarms = Array.ConvertAll(_devices, static device => device.End().ToList());
        Incidents = [.. _devices.Zip(alarms).SelectMany(static one => one.First.Incidents(one.Second)).OrderBy(static one => one.From)];
        return [.. alarms.SelectMany(static own => own).OrderBy(static alarm => alarm.From)];
    }

    // Moves the clock to the next turn. If none is left before a row, it moves to that row's time, and returns false.
    private bool StepTowards(DateTimeOffset row)
    {
        var next = _hasNews ? Now : _turns.Next(Now, row);
        _clock.Now = next ?? row;
        return next is not null;
    }

    private Task BeginTurnAsync(CancellationToken cancellationToken)
    {
        Shift?.Answer(_monitor.Requests, Now);
        return _run.ReplayTurnAsync(cancellationToken);
    }

    private void EndTurn()
    {
        _turnedAt = Now;
        _hasNews = false;

        foreach (var ticked in _monitor.Outlook.Ticked)
        {
            foreach (var device in _byName[ticked.Name])
            {
                Note(device);
            }
        }

        _changed.Sort(static (one, other) => one.Place.CompareTo(other.Place));
        foreach (var device in _changed)
        {
            Follow(device);
        }

        _changed.Clear();
        _turns.Plan(_monitor, Now);
        _turns.Due = Shift?.Due < _turns.Due ? Shift.Due : _turns.Due;
    }

    private void Note(PlayedDevice device)
    {
        if (!device.IsChanged)
        {
            device.IsChanged = true;
            _changed.Add(device);
        }
    }

    private void Follow(PlayedDevice device)
    {
        var glance = _monitor.Outlook.Glance(device.Name) ?? new(null, [], []);
        if (device.LastRow == Now && Array.Exists(glance.Causes, static cause => !cause.Is(CauseKind.Behaviour)))
        {
            _turns.Add(TurnTimes.After(Now, Terms.ClearAfter));
        }

        device.IsChanged = false;
        device.Update(glance, Now);
        Shift?.See(device.Name, glance, Now);
    }
}
