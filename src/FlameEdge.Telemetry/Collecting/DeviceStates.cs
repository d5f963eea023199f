using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Passes the states of messages to the monitor. Not thread-safe.</summary>
/// <remarks>It keeps the last value of each, because a retained message can arrive before the monitor starts.</remarks>
/// <param name="most">The maximum number of values that are kept.</param>
internal sealed class DeviceStates(PayloadReader reader, DevicePlaces places, OfflineDevices offline, int most)
{
    private readonly Dictionary<(string Device, int State), (string Text, bool IsNews)> _last = [];

    /// <summary>Reads the states on a topic of their own, and passes on all that the reader has. Returns true if there were any.</summary>
    /// <param name="isNews">False for a message that the broker repeats.</param>
    public bool Take(ArrivedMessage message, TopicRoute route, ReadOnlySpan<byte> payload, PayloadFaults faults, bool isNews)
    {
        foreach (var state in route.OwnStates)
        {
            reader.ReadState(state, message.Topic, payload, faults);
        }

        foreach (var (device, state, text) in reader.States.Found)
        {
            if (_last.Count < most || _last.ContainsKey((device, state)))
            {
                _last[(device, state)] = (text, isNews && places.Observer is null);
            }

            places.Observer?.NoteState(device, state, text, isNews);
            offline.NoteMessage(device, message);
        }

        return reader.States.Found.Count > 0;
    }

    /// <summary>Passes the last values to a new monitor.</summary>
    public void AnnounceAll()
    {
        if (places.Observer is not { } observer)
        {
            return;
        }

        foreach (var (key, (text, isNews)) in _last)
        {
            observer.NoteState(key.Device, key.State, text, isNews);
        }

        _last.Clear();
    }
}
