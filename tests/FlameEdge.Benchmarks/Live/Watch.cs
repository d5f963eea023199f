using FlameEdge.Live.Detecting;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Benchmarks.Live;

/// <summary>Watches a recording as an agent does: windows as a telemetry dataset makes them, the agent's detector, its rules for alarms and for its history.</summary>
internal sealed class Watch
{
    private readonly Recording _recording;
    private readonly int _step;
    private readonly List<(int Sample, float[] Row)> _windows = [];

    /// <summary>Turns the recording into windows.</summary>
    /// <param name="recording">What is played.</param>
    /// <param name="samples">Samples of a window.</param>
    /// <param name="step">From one window's start to the next.</param>
    public Watch(Recording recording, int samples, int step)
    {
        (_recording, _step) = (recording, step);
        var telemetry = new TelemetrySettings { Fields = [.. recording.Fields], Window = new() { Samples = samples, Step = step } };
        var buffer = new WindowBuffer(telemetry, recording.Fields.Count);
        for (var sample = 0; sample < recording.Samples.Count; sample++)
        {
            var message = new TelemetrySamples(null, Array.ConvertAll(recording.Samples[sample], value => new[] { value }));
            _windows.AddRange(buffer.Add(message).Select(window => (sample, WindowFeatures.Of(telemetry, window))));
        }
    }

    /// <summary>The samples at which alarms are raised.</summary>
    /// <param name="settings">The detector's.</param>
    /// <param name="pace">How often the history takes a window, and how often the modes are fitted to it.</param>
    /// <param name="seed">Chooses the windows of the history.</param>
    public IReadOnlyList<int> Alarms(DetectorSettings settings, (TimeSpan Pick, TimeSpan Fit) pace, ulong seed)
    {
        var usual = new UsualBehaviour(settings, _windows[0].Row.Length);
        var state = new HeldState(settings.RaiseAfter, 2 * settings.RaiseAfter);
        var history = new History(pace.Pick, seed);
        var (alarms, isUnusual, fitAt) = (new List<int>(), false, pace.Fit);
        foreach (var (sample, row) in _windows)
        {
            // An agent looks at the state all the time, not only when a window comes.
            var now = TimeSpan.FromSeconds(_recording.SampleSeconds * (sample + 1));
            var wasAlarm = state.IsOn;
            if (state.Update(isUnusual, now) && !wasAlarm)
            {
                alarms.Add(sample - _step);
            }

            var judgement = usual.Judge(row);
            isUnusual = judgement?.OfLimit > 1;
            wasAlarm = state.IsOn;
            if (state.Update(isUnusual, now) && !wasAlarm)
            {
                alarms.Add(sample);
            }

            if (judgement is { } judged && usual.HasRange)
            {
                usual.Count(judged.Score, now, state.IsOn);
            }

            if (!state.IsOn)
            {
                history.Add(row, now);
                if (now >= fitAt && !(isUnusual && usual.IsSettled))
                {
                    usual.Learn(history.Rows, now);
                    fitAt = now + (usual.UntilSettling(now) is { } rest && rest < pace.Fit ? rest : pace.Fit);
                }
            }
        }

        return alarms;
    }

    // Of each minute one window, chosen at random, for seven days; a minute is what it is to a day.
    private sealed class History(TimeSpan pick, ulong seed)
    {
        private readonly List<(long Minute, HistoryRow Row)> _rows = [];
        private readonly PortableRandom _random = new(seed);
        private int _seen;

        public IReadOnlyList<HistoryRow> Rows => [.. _rows.Select(entry => entry.Row)];

        public void Add(float[] window, TimeSpan now)
        {
            var row = new HistoryRow(DateTimeOffset.UnixEpoch + now, window, false);
            var minute = now.Ticks / pick.Ticks;
            if (_rows.Count == 0 || _rows[^1].Minute != minute)
            {
                _rows.Add((minute, row));
                _seen = 1;
            }
            else if (_random.Below(++_seen) == 0)
            {
                _rows[^1] = (minute, row);
            }

            _rows.RemoveRange(0, _rows.FindIndex(entry => entry.Minute > minute - (7 * 1440)));
        }
    }
}
