using FlameEdge.Models.Telemetry;

namespace FlameEdge.Testing.Simulation;

/// <summary>The configuration of a simulated gateway. The defaults are the right settings.</summary>
internal sealed record DeviceSettings
{
    /// <summary>The name of its dataset.</summary>
    public string Dataset { get; init; } = "room";

    /// <summary>True if its file has too few rows, and other columns than those of the other gateways.</summary>
    public bool HasBadFile { get; init; }

    public string SecondField { get; init; } = "y";

    public string SecondClass { get; init; } = "c1";

    public int Samples { get; init; } = 1;

    public int Capacity { get; init; } = 2000;

    public TelemetrySettings Telemetry() =>
        new()
        {
            Name = Dataset,
            Filter = "plant/+/data",
            DeviceLevel = 1,
            Fields = ["x", SecondField],
            Window = new() { Samples = Samples },
            Features = ["mean"],
            Classes = ["c0", SecondClass, "c2"],
            Label = new() { Field = "state" },
            Reservoir = new() { Capacity = Capacity },
        };
}
