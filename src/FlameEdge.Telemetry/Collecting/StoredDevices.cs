namespace FlameEdge.Telemetry.Collecting;

/// <summary>Writes and reads the state of a dataset's devices: open windows, last values, and the times of the last readings.</summary>
/// <param name="create">Creates a device from its name.</param>
/// <param name="labels">The class that each device shows.</param>
internal sealed class StoredDevices(DevicePlaces places, Func<string, TelemetryDevice> create, WindowLabels labels)
{
    // The save at a stop happens once, so it may write much more than a periodic save. The sizes are for all devices together.
    private const long WindowBytesAtStop = 4 << 20;
    private const long WindowBytesMeanwhile = 256 << 10;
    private const int TimesAtStop = 65_536;

    // The number of times stored per device. It is enough to find the usual interval, and to detect repeats after a reconnect.
    private const int TimesMeanwhile = 16;

    /// <summary>Readings that are in no window yet.</summary>
    public long Unused => places.All.Sum(static device => (long)device.Windows.Unused);

    /// <summary>Writes all devices. If their windows are too large together, the largest are left out.</summary>
    public void Write(BinaryWriter writer, bool isEnding)
    {
        var devices = places
            .All.Where(static device => device.Name.Length <= StoredBytes.LongestName)
            .OrderBy(static device => device.Windows.Bytes)
            .ToList();
        var room = isEnding ? WindowBytesAtStop : WindowBytesMeanwhile;
        writer.Write(devices.Count);
        foreach (var device in devices)
        {
            writer.Write(device.Name);
            writer.Write(device.TopicName);
            writer.Write(device.LastMessageAt);
            writer.Write(labels.OfOpenWindow(device.Name) ?? -1);
            writer.Write(labels.OfOpenWindow(device.TopicName) ?? -1);
            device.Order?.Write(writer, Math.Max(TimesMeanwhile, isEnding ? TimesAtStop / devices.Count : 0));
            device.Latest.Write(writer);
            Array.ForEach(device.Counters, counter => counter?.Write(writer));
            room -= device.Windows.Bytes;
            writer.Write(room >= 0);
            if (room >= 0)
            {
                device.Windows.Write(writer);
            }
        }
    }

    /// <summary>Restores all stored devices, or none if the bytes end early.</summary>
    /// <param name="isTimeSure">False if the clock of arrivals may have missed some time since the devices were stored.</param>
    public void Restore(BinaryReader reader, bool isTimeSure)
    {
        var devices = Enumerable.Range(0, reader.ReadCount()).Select(_ => Read(reader, isTimeSure)).ToList();
        foreach (var (device, own, ofTopic) in devices)
        {
            places.Restore(device);
            labels.Restore(device.Name, own);
            labels.Restore(device.TopicName, ofTopic);
        }
    }

    private (TelemetryDevice Device, int Label, int TopicLabel) Read(BinaryReader reader, bool isTimeSure)
    {
        var device = create(reader.ReadString());
        device.TopicName = reader.ReadString();
        device.LastMessageAt = reader.ReadDouble();
        var own = reader.ReadInt32();
        var ofTopic = reader.ReadInt32();
        device.Order?.Restore(reader);
        device.Latest.Restore(reader);
        Array.ForEach(device.Counters, counter => counter?.Restore(reader, isTimeSure));
        device.IsRestored = reader.ReadBoolean();
        if (device.IsRestored)
        {
            device.Windows.Restore(reader);
        }

        return (device, own, ofTopic);
    }
}
