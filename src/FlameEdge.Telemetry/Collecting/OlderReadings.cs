namespace FlameEdge.Telemetry.Collecting;

/// <summary>Warns of a program's readings that are older than their device's newest. Not thread-safe.</summary>
internal sealed class OlderReadings(TelemetryDrops drops)
{
    private const int AlwaysReported = 10;
    private const double PauseSeconds = 3600;

    private long _count;
    private double _reported;

    /// <summary>Counts a reading. Reports each of the first ten, and then at most one an hour.</summary>
    /// <param name="age">The seconds by which it is older.</param>
    /// <param name="arrival">The arrival time, in seconds.</param>
    public void Note(string device, double age, double arrival)
    {
        if (++_count > AlwaysReported && arrival - _reported < PauseSeconds)
        {
            return;
        }

        _reported = arrival;
        drops.Report(
            FormattableString.Invariant($"a reading of {ReceivedText.Quote(device)} is {age:0.###} s older than that device's newest. ")
                + "The monitor does not judge its numbers, unless it fits an open window or further readings show that the device's clock "
                + $"was set back. Write each device's readings in the order of time. Such readings so far: {_count}"
                + (_count < AlwaysReported ? string.Empty : ". Further ones are counted, and reported at most once an hour")
        );
    }
}
