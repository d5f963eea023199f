using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Running;

/// <summary>Passes each device's usual windows, and people's answers about its alarms, to a live site. Not thread-safe.</summary>
/// <param name="monitor">Provides the devices and their recent windows.</param>
/// <param name="history">Provides the devices' last seven days.</param>
internal sealed class UsualFeed(DatasetMonitor monitor, IWindowHistory history, MonitorHost host)
{
    // The limit for all devices of a dataset together. It matters only for hundreds of devices with wide windows.
    private const int MaxBytes = 16 << 20;
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private readonly Dictionary<string, Feeding> _fed = new(StringComparer.Ordinal);
    private readonly HashSet<string> _kept = new(StringComparer.Ordinal);
    private IWindowLearner? _learner;
    private Dictionary<string, Race>? _races;

    /// <summary>
    /// Chooses the usual windows of one device again: at first, when their number has grown, after an answer, and each hour.
    /// </summary>
    public async Task TurnAsync(CancellationToken cancellationToken)
    {
        var learner = host.LearnerOf(monitor.Terms.Dataset);
        if (learner != _learner)
        {
            _learner = learner;
            _races = null;
            _fed.Clear();
        }

        if (learner is null)
        {
            return;
        }

        PassRaces(learner);
        var devices = monitor.Lessons.QuietWindows();
        foreach (var gone in _fed.Keys.Except(devices.Select(static device => device.Level), StringComparer.Ordinal).ToList())
        {
            _fed.Remove(gone);
            _kept.Remove(gone);
            learner.SetUsual(gone, null);
        }

        if (devices.FirstOrDefault(device => IsDue(device.Level, device.Windows)) is (not null and var level, var windows))
        {
            var most = Math.Clamp(
                MaxBytes / (devices.Count * monitor.Terms.Values.Count * sizeof(float)),
                2 * UsualWindow.Fewest,
                UsualWindow.MaxCount
            );
            var usual = await ChooseAsync(level, most, cancellationToken);
            learner.SetUsual(level, usual);
            if (usual is [{ IsOld: false }, ..] && usual.Count >= UsualWindow.Fewest && _kept.Add(level))
            {
                await KeepAsync(level, cancellationToken);
            }

            _fed[level] = new(host.Time.GetTimestamp(), windows + WindowsUntilNext(usual, most, windows) ?? long.MaxValue);
        }
    }

    /// <summary>Passes a stored answer, with the windows of its period, to the live site.</summary>
    public void Take(GivenAnswer answer, IReadOnlyList<HistoryRow> rows)
    {
        if (_learner is not { } learner)
        {
            return;
        }

        PassRaces(learner);
        float[][] windows = [.. rows.Select(static row => row.Values)];
        if (monitor.Lessons.Contradict(answer) is { } named && monitor.Terms.NameOf(named) is { } wrong && wrong != answer.Class)
        {
            learner.Judge(answer.Level, wrong, answer.IsUsual == false ? ClassJudgement.OtherFault : ClassJudgement.Usual, windows);
        }

        if (answer.Class is { } name)
        {
            learner.Judge(answer.Level, name, ClassJudgement.Right, windows);
        }

        _fed.Remove(answer.Level);
    }

    /// <summary>Takes back what an answer has corrected at the live site.</summary>
    public void Undo(string level, IReadOnlyList<HistoryRow> rows)
    {
        float[][] windows = [.. rows.Select(static row => row.Values)];
        foreach (var name in _learner?.Classes ?? [])
        {
            _learner?.Judge(level, name, ClassJudgement.TakenBack, windows);
        }

        _fed.Remove(level);
    }

    /// <summary>
    /// Adds the usual windows that are only in memory to the history of a young device: when it first has enough, and when an alarm begins.
    /// </summary>
    /// <remarks>The history has one window a minute. After a restart those would be too few to recognise the fault, or its end.</remarks>
    public async Task KeepAsync(string level, CancellationToken cancellationToken)
    {
        if (_learner is null)
        {
            return;
        }

        var now = host.Time.GetUtcNow();
        var stored = await history.ReadAsync(level, now - LiveHistory.Remembered, now, cancellationToken);
        if (UsualWindow.MaxCount - stored.Count(static row => !row.IsUnusual) is > 1 and var room)
        {
            var times = stored.Select(static row => row.Time.ToUnixTimeMilliseconds()).ToHashSet();
            var others = monitor
                .Recent.With([], level, now - LiveHistory.Remembered, now)
                .Where(row => !row.IsUnusual && times.Add(row.Time.ToUnixTimeMilliseconds()));
            await history.AddAsync([.. TimeSpread.Of([.. others], room).Select(row => (level, row))], cancellationToken);
        }
    }

    // In its first hour a device shows one mode after another. Null if only the next hour matters.
    private static long? WindowsUntilNext(IReadOnlyList<UsualWindow> usual, int most, long windows) =>
        usual switch
        {
            { Count: < UsualWindow.Fewest } => UsualWindow.Fewest - usual.Count,
            [{ IsOld: false }, ..] => Math.Max(UsualWindow.Fewest, windows / 8),
            _ => usual.Count < most ? usual.Count : null,
        };

    private void PassRaces(IWindowLearner learner)
    {
        if (monitor.Terms.Vibration is null)
        {
            return;
        }

        var races = RacePeriods.OfClasses(monitor.Overview.LabelledRaces(), monitor.Terms.NameOf);
        if (_races?.SequenceEqual(races) != true)
        {
            _races = races;
            learner.SetRaces(races);
        }
    }

    private bool IsDue(string level, long windows) =>
        !_fed.TryGetValue(level, out var fed) || windows >= fed.DueWindows || host.Time.GetElapsedTime(fed.At) >= s_hour;

    private async Task<IReadOnlyList<UsualWindow>> ChooseAsync(string level, int most, CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
        var from = now - LiveHistory.Remembered;
        var known = monitor.Recent.With(await history.ReadAsync(level, from, now, cancellationToken), level, from, now);
        var usual = TimeSpread.Of([.. known.Where(static row => !row.IsUnusual)], most);
        return [.. usual.Select(row => new UsualWindow(row.Values, IsOld: now - row.Time > s_hour))];
    }

    // When a device's windows were chosen, and at which count of its windows they are chosen again.
    private sealed record Feeding(long At, long DueWindows);
}
