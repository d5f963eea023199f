using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Which class a device showed when an agent stopped.</summary>
internal sealed record ClassMemory
{
    /// <summary>The class; null if the model was not sure.</summary>
    public string? Class { get; init; }

    /// <summary>How probable the model's class was.</summary>
    public double? Confidence { get; init; }

    /// <summary>The neighbour whose model named it; null for the device's own.</summary>
    public string? From { get; init; }

    /// <summary>Windows in a row that showed it.</summary>
    public int InRow { get; init; }

    /// <summary>The classes that raise an alarm, or are about to.</summary>
    public HeldClass[]? Held { get; init; }
}

/// <summary>A class that raises an alarm or is about to, and why a window looked like it while only a neighbour knows it.</summary>
internal sealed record HeldClass(string Name, HeldMemory State, Resemblance? Resemblance = null);
