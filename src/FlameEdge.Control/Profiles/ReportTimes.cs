namespace FlameEdge.Control.Profiles;

/// <summary>
/// Decides when a simulated device reports: after its interval, and at once when a field has changed by its <c>change</c>.
/// </summary>
/// <param name="telemetry">The topic of a device with <see cref="SensorTopic.IntervalSeconds"/>.</param>
internal sealed class ReportTimes(SensorTopic telemetry)
{
    // A device that reports changes is measured more often than its interval.
    private const int StepsOfInterval = 6;
    private const double LongestStep = 60;
    private readonly double _interval = telemetry.IntervalSeconds!.Value; // This class is used only for devices that have an interval.
    private readonly SensorField[] _watched = [.. telemetry.Fields.Where(static field => field.Change is not null)];
    private double[]? _reported;
    private int _steps;

    /// <summary>The time between two measurements.</summary>
    public double StepSeconds => _watched.Length == 0 ? _interval : Math.Min(_interval / StepsOfInterval, LongestStep);

    /// <summary>Whether the measurement of this step is reported. The first one always is.</summary>
    /// <param name="valueOf">Gives the present value of a field.</param>
    public bool IsDue(Func<SensorField, double> valueOf)
    {
        var values = Array.ConvertAll(_watched, field => valueOf(field));
        var isDue =
            _reported is not { } reported
            || ++_steps >= Math.Round(_interval / StepSeconds)
            || _watched.Where((field, index) => Math.Abs(values[index] - reported[index]) >= field.Change).Any();
        if (isDue)
        {
            _reported = values;
            _steps = 0;
        }

        return isDue;
    }
}
