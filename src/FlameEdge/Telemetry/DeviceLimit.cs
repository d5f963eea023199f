using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>How many devices a dataset has places for.</summary>
internal static class DeviceLimit
{
    /// <summary>Without <c>maxDevices</c>, on an agent with enough memory.</summary>
    public const int Default = 4096;

    /// <summary>The largest <c>maxDevices</c>. What a restart keeps of all devices must fit one document of the state.</summary>
    public const int Largest = 10_000;

    /// <summary>The default on the smallest agent. Up to here the devices of a dataset share fixed amounts of disk and memory.</summary>
    public const int Few = 256;

    // The managed heap of a service has half of the limit, and other datasets and jobs need their parts of it.
    private const int PartsOfMemory = 8;

    // A watched device after a week, as the benchmark many-devices measures it.
    private const int BytesOfDevice = 12 << 10;
    private const int BytesOfValue = 2 << 10;
    private const int BytesOfTimes = 24 << 10;

    /// <summary>The default for a dataset on an agent with so much memory; null memory means no limit.</summary>
    public static int Within(long? memoryBytes, TelemetrySettings settings) =>
        (int)Math.Clamp(memoryBytes / PartsOfMemory / BytesOf(settings) ?? Default, Few, Default);

    /// <summary>Why a dataset with so many places drops devices, and what to do.</summary>
    public static string Exceeded(int places) =>
        $"more than {places} devices send, and the others are not read; raise 'maxDevices', or forget unused devices";

    private static long BytesOf(TelemetrySettings settings)
    {
        var samples = settings.Window.Samples ?? (long)(settings.Window.Seconds * settings.RateHz ?? 0);
        return BytesOfDevice
            + (settings.HasTimes ? BytesOfTimes : 0)
            + ((long)WindowFeatures.CountOf(settings) * BytesOfValue)
            + (samples * settings.Fields.Count * sizeof(double));
    }
}
