using System.Globalization;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Topology;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Finds the bursts in a recording: rows that follow each other closely, between long pauses.</summary>
internal static class RecordedBursts
{
    // The first bursts show the length and the rate.
    private const int MaxBursts = 32;

    // A machine that a logger reads each second while it runs sends no bursts.
    private const double LeastRateHz = 10;

    /// <summary>The signal that a search would find in the same bursts; null if the recording has none.</summary>
    public static RawSignal? SignalOf(RecordedRows rows)
    {
        var runs = rows.Fields.Count > 0 ? RunsOf(rows) : [];
        if (runs.Count < 2)
        {
            return null;
        }

        // A recording may begin or end within a burst.
        var usual = runs.Select(static run => run.Count).Order().ElementAt(runs.Count / 2);
        var areEqual = runs.Count(run => run.Count != usual) <= Math.Min(2, runs.Count / 3);
        var whole = runs.FindAll(run => areEqual ? run.Count == usual : 2 * run.Count > usual);
        var seconds = whole.Sum(static run => run.Seconds);
        var steps = whole.Sum(static run => run.Count - 1);

        // Unequal runs with short pauses are a stream that has gaps.
        var areBursts = areEqual || whole.Sum(static run => run.PauseSeconds) > seconds;
        if (!areBursts || usual < WindowSpec.MinForSpectra || steps < LeastRateHz * seconds)
        {
            return null;
        }

        var traces = rows.Fields.Select(static name => new FieldTrace(name)).ToList();
        foreach (var (field, trace) in traces.Index())
        {
            var varies = 2 * whole.Count(run => run.Varies(field)) > whole.Count;
            whole.ForEach(run => trace.Add(rows.Devices[run.Device].Name, run.ValueOf(trace.Name, field, varies)));
        }

        var source = new SensorSource
        {
            Form = "csv",
            Levels = [],
            Topics = [],
            Fields = traces,
            Numbers = traces,
        };
        return RawSignal.Of([source]) is not { } signal ? null
            : signal.RateHz is null && seconds > 0 ? signal with { Rates = [SignalNames.Rounded(steps / seconds)] }
            : signal;
    }

    private static List<Run> RunsOf(RecordedRows rows)
    {
        var open = new Run?[rows.Devices.Count];
        List<Run> runs = [];
        foreach (var row in rows.Read())
        {
            if (open[row.Device] is { } last && (row.Time - last.Last).TotalSeconds > BurstKeys.UsualPauseSeconds)
            {
                last.PauseSeconds = (row.Time - last.Last).TotalSeconds;
                runs.Add(last);
                open[row.Device] = null;
            }

            var run = open[row.Device] ??= new(row);
            run.Add(row);
            if (run.Count > WindowChecks.MaximumSamples)
            {
                return [];
            }

            if (runs.Count == Math.Max(MaxBursts, open.Length))
            {
                return runs;
            }
        }

        return runs.Count == 0 ? [] : [.. runs, .. open.OfType<Run>()];
    }

    private sealed class Run(RecordedRow first)
    {
        private readonly double[] _lowest = [.. first.Values];
        private readonly double[] _highest = [.. first.Values];

        public int Device => first.Device;

        public int Count { get; private set; }

        public DateTimeOffset Last { get; private set; }

        public double PauseSeconds { get; set; }

        public double Seconds => (Last - first.Time).TotalSeconds;

        public void Add(RecordedRow row)
        {
            Count++;
            Last = row.Time;
            for (var field = 0; field < _lowest.Length; field++)
            {
                _lowest[field] = double.MinNumber(_lowest[field], row.Values[field]);
                _highest[field] = double.MaxNumber(_highest[field], row.Values[field]);
            }
        }

        public bool Varies(int field) => _lowest[field] < _highest[field];

        // A column that stays equal within a burst is a single value beside the samples, such as the speed.
        public SeenValue ValueOf(string name, int field, bool areSamples) =>
            new(name, _highest[field].ToString(CultureInfo.InvariantCulture), _highest[field])
            {
                Samples = areSamples ? Count : 0,
                CrossesZero = _lowest[field] < 0 && _highest[field] > 0,
            };
    }
}
