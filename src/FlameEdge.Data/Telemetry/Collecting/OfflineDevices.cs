namespace FlameEdge.Telemetry.Collecting;

/// <summary>Passes the reports on <c>offlineTopic</c> to the monitor. Names are those that the topics give.</summary>
/// <param name="places">The dataset's devices, and their monitor.</param>
/// <param name="mostNames">
/// The maximum number of reports kept. The topic also carries reports of devices that are not in this dataset.
/// </param>
internal sealed class OfflineDevices(DevicePlaces places, int mostNames)
{
    // True while the device is offline; false once it has sent readings again without reporting that it is online.
    private readonly Dictionary<string, bool> _reported = new(StringComparer.Ordinal);

    /// <summary>Takes a report.</summary>
    public void Take(string name, bool isOffline, bool isRetained)
    {
        if (!isOffline)
        {
            _reported.Remove(name);
            return;
        }

        // The broker repeats a retained report at each connection, even if the device has sent readings since.
        var isKnown = _reported.TryGetValue(name, out var isStillOffline);
        if (isRetained && isKnown && !isStillOffline)
        {
            return;
        }

        if (isKnown || _reported.Count < mostNames)
        {
            _reported[name] = true;
        }

        Announce(name);
    }

    /// <summary>
    /// Records a device's message. A retained message may be older than the offline report, so it does not end the report.
    /// </summary>
    public void NoteMessage(TelemetryDevice device, bool isRetained)
    {
        NoteMessage(device, device.Name, isRetained);
        if (device.TopicName != device.Name)
        {
            NoteMessage(device, device.TopicName, isRetained);
        }
    }

    /// <summary>Passes all current offline reports to a new monitor, because retained ones arrive before it starts.</summary>
    public void AnnounceAll()
    {
        foreach (var name in _reported.Where(static report => report.Value).Select(static report => report.Key))
        {
            Announce(name);
        }
    }

    private void NoteMessage(TelemetryDevice device, string name, bool isRetained)
    {
        if (!_reported.GetValueOrDefault(name))
        {
            return;
        }

        if (isRetained)
        {
            places.Observer?.NoteOffline(device.Name);
        }
        else
        {
            _reported[name] = false;
        }
    }

    private void Announce(string name)
    {
        var names = places.Under(name).Select(static device => device.Name).Append(name).Distinct(StringComparer.Ordinal);
        foreach (var device in names.Where(places.Knows))
        {
            places.Observer?.NoteOffline(device);
        }
    }
}
