namespace FlameEdge.Telemetry.Collecting;

/// <summary>Passes the reports on <c>offlineTopic</c> to the monitor. Names are those that the topics give.</summary>
/// <param name="places">The dataset's devices, and their monitor.</param>
/// <param name="mostNames">
/// The maximum number of reports kept. The topic also carries reports of devices that are not in this dataset.
/// </param>
internal sealed class OfflineDevices(DevicePlaces places, int mostNames)
{
    private const double LongestWakeSeconds = 60;

    private readonly Dictionary<string, Report> _reported = new(StringComparer.Ordinal);

    // The devices that a report of offlineWhen has made offline. A gateway that returns ends no report of a device itself.
    private readonly HashSet<string> _cutOff = new(StringComparer.Ordinal);

    /// <summary>Takes a report.</summary>
    /// <param name="maySleep">False for the death message of Sparkplug.</param>
    public void Take(string name, bool isOffline, ArrivedMessage message, bool maySleep = true)
    {
        var isKnown = _reported.TryGetValue(name, out var last);

        // The broker repeats a retained report at each connection, even if the device has sent readings since.
        if (message.IsRetained && (isOffline ? isKnown && last.State is null : _cutOff.Contains(name)))
        {
            return;
        }

        _cutOff.Remove(name);

        var now = message.IsRetained ? double.NaN : message.Arrival;
        var state = (isOffline, now - last.WokeAt) switch
        {
            (false, _) => Availability.Online,
            _ when !maySleep => Availability.Lost,
            (_, <= LongestWakeSeconds) => Availability.Asleep,
            (_, > LongestWakeSeconds) => Availability.Lost,
            _ => Availability.Offline,
        };

        // Some devices repeat that they are online. Only the first report is a waking.
        if (isKnown || _reported.Count < mostNames)
        {
            _reported[name] = new(state, isOffline ? null : last.WokeAt ?? now);
        }

        Announce(name, state);
    }

    /// <summary>Takes a report of <c>offlineWhen</c>.</summary>
    public void TakeOfGateway(string name, bool isOffline, ArrivedMessage message)
    {
        var state = _reported.GetValueOrDefault(name).State;
        if (state is not (null or Availability.Online) && !_cutOff.Contains(name))
        {
            return;
        }

        if (isOffline)
        {
            Take(name, isOffline, message, maySleep: false);
            _cutOff.Add(name);
        }
        else if (state != Availability.Online)
        {
            _cutOff.Remove(name);
            _reported.Remove(name);
            Announce(name, Availability.Reachable);
        }
    }

    /// <summary>
    /// Records a device's message. A retained message may be older than the offline report, so it does not end the report.
    /// </summary>
    public void NoteMessage(string device, ArrivedMessage message)
    {
        NoteMessage(device, device, message);
        if (message.Name != device)
        {
            NoteMessage(device, message.Name, message);
        }
    }

    /// <summary>Passes all current reports to a new monitor, because retained ones arrive before it starts.</summary>
    public void AnnounceAll()
    {
        foreach (var (name, report) in _reported)
        {
            if (report.State is { } state)
            {
                Announce(name, state);
            }
        }
    }

    private void NoteMessage(string device, string name, ArrivedMessage message)
    {
        if (_reported.GetValueOrDefault(name).State is not { } state)
        {
            return;
        }

        // The monitor may not have known the device when the report came.
        if (message.IsRetained || state == Availability.Online)
        {
            places.Observer?.NoteAvailability(device, state);
        }
        else
        {
            _reported[name] = new(null, message.Arrival);
            _cutOff.Remove(name);
        }
    }

    private void Announce(string name, Availability state)
    {
        var names = places.Under(name).Select(static device => device.Name).Append(name).Distinct(StringComparer.Ordinal);
        foreach (var device in names.Where(places.Knows))
        {
            places.Observer?.NoteAvailability(device, state);
        }
    }

    // The state is null once an offline device has sent readings. The time of waking is NaN if it is not known, and null while offline.
    private readonly record struct Report(Availability? State, double? WokeAt);
}
