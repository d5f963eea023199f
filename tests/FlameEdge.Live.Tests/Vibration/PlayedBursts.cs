using System.Text;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Tests.Live.Troubles;

namespace FlameEdge.Tests.Live.Vibration;

/// <summary>Collects the bursts of a simulated machine, and plays them with the settings that <c>flame-edge watch</c> writes.</summary>
/// <param name="minutes">The time between bursts.</param>
internal sealed class PlayedBursts(int seed, double minutes = 60)
{
    private const int Samples = 2048;

    private readonly List<RecordedRow> _rows = [];
    private readonly TelemetrySettings _dataset = new()
    {
        Name = "d",
        Fields = ["x"],
        Features = ["mean", "std", "spectrum"],
        Window = new() { Samples = Samples },
        RateHz = SimulatedMachine.RateHz,
        OperatingPoint = ["rpm"],
    };

    public SimulatedMachine Machine { get; } = new(seed);

    public Random Draw { get; } = new(~seed);

    /// <summary>The days that the bursts cover so far.</summary>
    public double Days => _rows.Count * minutes / 1440;

    /// <summary>A speed from 600 to 3000 rpm.</summary>
    public double AnySpeed() => 600 + (2400 * Draw.NextDouble());

    /// <summary>Adds bursts. The measured speed varies by a few rpm.</summary>
    /// <param name="speed">The speed of each hour.</param>
    /// <param name="change">Changes the samples of a burst.</param>
    public PlayedBursts Run(
        double hours,
        Func<int, double> speed,
        Damage damage = Damage.None,
        double severity = 1,
        Func<double[], double[]>? change = null
    )
    {
        for (var burst = 0; burst < hours * 60 / minutes; burst++)
        {
            var rpm = speed((int)(burst * minutes / 60));
            var samples = Machine.Burst(rpm, damage, severity, Samples);
            var features = WindowFeatures.Of(_dataset, [change?.Invoke(samples) ?? samples]);
            _rows.Add(new(MadeRecording.Start.AddDays(Days), 0, [.. features, rpm == 0 ? 0 : rpm + Draw.Next(-3, 4)]));
        }

        return this;
    }

    /// <summary>Returns the alarms.</summary>
    /// <param name="knowsSpeed">False for a dataset without <c>operatingPoint</c>.</param>
    /// <param name="answerAfter">The days after which each alarm is answered with <c>usual</c>; null for no answers.</param>
    public Task<IReadOnlyList<PlayedAlarm>> PlayAsync(bool knowsSpeed = true, double? answerAfter = null)
    {
        _dataset.OperatingPoint = knowsSpeed ? ["rpm"] : null;
        var monitor = MonitorReading.Read(Encoding.UTF8.GetBytes("""[{"dataset":"d","alarm":{"acceptAfter":"24h"}}]""")).Monitors[0];
        var replay = new Replay(new(_dataset, monitor, ["a"]) { HasWindows = true }, MadeRecording.Start, static _ => { }, static _ => { })
        {
            Shift = answerAfter is { } after ? new(TimeSpan.FromDays(after), [], new(TimeSpan.FromMinutes(minutes), TimeSpan.Zero)) : null,
        };
        return replay.PlayAsync(_rows.Select(row => knowsSpeed ? row : row with { Values = row.Values[..^1] }), CancellationToken.None);
    }
}
