namespace FlameEdge.Agent;

/// <summary>Measures the current load of the gateway and of this process.</summary>
internal interface IDeviceVitals
{
    /// <summary>Reads the figures. Those that the system does not provide are null.</summary>
    DeviceVitals Measure();
}

/// <summary>The current load of a gateway.</summary>
/// <param name="MemoryBytes">The resident memory of the process.</param>
/// <param name="Processor">Share of all cores that the process has used since the last measurement, from 0 to 1.</param>
/// <param name="TemperatureCelsius">The processor's temperature.</param>
internal readonly record struct DeviceVitals(long? MemoryBytes, double? Processor, double? TemperatureCelsius);
