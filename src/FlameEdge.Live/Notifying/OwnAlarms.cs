using System.Globalization;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>The alarms of an agent or a controller about itself: it has no broker, or its certificate ends soon.</summary>
/// <param name="name">The agent or controller.</param>
/// <param name="isConnected">False without the broker, also before the first connection.</param>
/// <param name="certificate">The end of the certificate in use, and whether that is soon; null while none is usable.</param>
internal sealed class OwnAlarms(
    string name,
    Notifier notifier,
    Func<bool> isConnected,
    Func<(DateTimeOffset End, bool IsSoon)?> certificate,
    TimeProvider time
)
{
    /// <summary>The time between two checks.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private const string Broker = "broker";
    private const string Certificate = "certificate";

    // Reading a certificate is slow, so it happens once a minute. An agent that was switched off has its first minute to renew it.
    private const int ChecksPerReading = 12;

    // Long enough for the broker's machine to boot.
    private static readonly TimeSpan s_lostAfter = TimeSpan.FromMinutes(3);
    private readonly Dictionary<string, string> _reported = [];
    private long _connectedAt = time.GetTimestamp();
    private long _checks;

    /// <summary>Checks until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(Pause, time, cancellationToken);
            Check();
        }
    }

    /// <summary>Checks once. A shorter loss neither raises nor ends an alarm, so that a restart repeats no message.</summary>
    public void Check()
    {
        if (isConnected())
        {
            _connectedAt = time.GetTimestamp();
            Report(Broker, isOn: false, "the broker is back, and watching goes on");
        }
        else if (time.GetElapsedTime(_connectedAt) >= s_lostAfter)
        {
            Report(Broker, isOn: true, $"no connection to the broker for {TimeWords.Of(s_lostAfter)}, so nothing is watched");
        }

        if (++_checks % ChecksPerReading == 0 && certificate() is var (end, isSoon))
        {
            var date = end.UtcDateTime.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
            var warning = $"its certificate ends on {date} UTC and is not renewed; 'flame-edge doctor' shows what to do";
            Report(Certificate, isSoon, isSoon ? warning : "its certificate is renewed");
        }
    }

    private void Report(string subject, bool isOn, string text)
    {
        if (_reported.GetValueOrDefault(subject) != text)
        {
            _reported[subject] = text;
            var alarm = isOn ? new LiveAlarm($"{name}: {text}", AlarmWords.Major, time.GetUtcNow(), subject, []) : null;
            notifier.Take([new(new(name) { Subject = subject }, alarm) { Ending = isOn ? null : text }]);
        }
    }
}
