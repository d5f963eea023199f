using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>The limits on the number of devices in a dataset.</summary>
internal static class DeviceLimit
{
    /// <summary>The limit without <c>maxDevices</c>, on a gateway with enough memory.</summary>
    public const int Default = 4096;

    /// <summary>The largest <c>maxDevices</c>. The stored state of all devices must fit one document.</summary>
    public const int Largest = 10_000;

    /// <summary>
    /// The default on the smallest gateway. Up to this number, the devices of a dataset share fixed amounts of disk and memory.
    /// </summary>
    public const int Few = 256;

    // The managed heap of a service has half of the limit, and other datasets and jobs need their parts of it.
    private const int PartsOfMemory = 8;

    // The memory of a watched device after a week, measured by the benchmark many-devices.
    private const int BytesOfDevice = 12 << 10;
    private const int BytesOfValue = 2 << 10;
    private const int BytesOfTimes = 24 << 10;

    // Four weeks of hours, for each field and for the scores.
    private const int BytesOfWeeks = 3 << 10;

    // A monitor keeps the newest windows of a device for answers, and two for its history.
    private const int RawWindows = 18;

    /// <summary>The default limit for a dataset, given the agent's memory. Null means that memory is unlimited.</summary>
    public static int Within(long? memoryBytes, TelemetrySettings settings) =>
        (int)Math.Clamp(memoryBytes / PartsOfMemory / BytesOf(settings) ?? Default, Few, Default);

    /// <summary>The message for a dataset that drops devices because of its limit, with advice.</summary>
    public static string Exceeded(int places) =>
        $"more than {places} devices send, and the others are not read; raise 'maxDevices', or forget unused devices";

    private static long BytesOf(TelemetrySettings settings)
    {
        var samples = settings.Window.Samples ?? (long)(settings.Window.Seconds * settings.RateHz ?? 0);
        return BytesOfDevice
            + (settings.HasTimes ? BytesOfTimes : 0)
            + ((long)WindowFeatures.CountOf(settings.Watched()) * BytesOfValue)
            + ((long)settings.RawSamples * settings.Fields.Count * sizeof(float) * RawWindows)
            + ((settings.Fields.Count + 1L) * BytesOfWeeks)
            + (samples * settings.Fields.Count * sizeof(double));
    }
}
