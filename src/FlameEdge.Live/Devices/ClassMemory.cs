using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Which class a device showed when an agent stopped.</summary>
internal sealed record ClassMemory
{
    /// <summary>The class; null if the model was not sure.</summary>
    public string? Class { get; init; }

    /// <summary>The probability of the model's class.</summary>
    public double? Confidence { get; init; }

    /// <summary>The neighbour whose model named the class; null for the device's own model.</summary>
    public string? From { get; init; }

    /// <summary>The number of consecutive windows that showed a fault.</summary>
    public int InRow { get; init; }

    /// <summary>The classes that raise an alarm, or are about to.</summary>
    public HeldClass[]? Held { get; init; }
}

/// <summary>
/// A class that raises an alarm or is about to. While only a neighbour knows the class, it also holds why a window resembled it.
/// </summary>
internal sealed record HeldClass(string Name, HeldMemory State, Resemblance? Resemblance = null)
{
    /// <summary>True if people have rejected the class.</summary>
    public bool IsCorrected { get; init; }

    /// <summary>True if the device's cause names the class, also while it rests.</summary>
    public bool IsKept { get; init; }

    /// <inheritdoc cref="ShownClass.Former"/>
    public string[]? Former { get; init; }

    /// <inheritdoc cref="ShownClass.IsLearning"/>
    public bool IsLearning { get; init; }

    /// <inheritdoc cref="NamedClass.IsRelative"/>
    public bool? IsRelative { get; init; }

    /// <summary>The number of values that the last window of the class lacked; null in older states.</summary>
    public int? Missing { get; init; }
}
