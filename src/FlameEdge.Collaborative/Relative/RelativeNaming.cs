using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>The prediction of the relative specialists for a window.</summary>
/// <param name="Row">The window relative to its device.</param>
/// <param name="Decides">For each class, true if the specialists answer for it and the network does not.</param>
internal sealed record RelativeNaming(float[] Row, bool[] Decides)
{
    /// <summary>The class with the largest answer above 0; −1 for none.</summary>
    public int Label { get; init; } = -1;

    /// <summary>The largest answer, as log-odds.</summary>
    public float Answer { get; init; } = float.NegativeInfinity;

    /// <summary>The class that the site's own specialists predict without the borrowed ones; −1 for none.</summary>
    public int AloneLabel { get; init; } = -1;

    /// <summary>The neighbour from which <see cref="Label"/> is known, while no label here has confirmed it; else null.</summary>
    public string? Helper { get; init; }

    /// <summary><see cref="Row"/> with 0 for values that do not belong to the fault. Set together with <see cref="Helper"/>.</summary>
    public float[]? FaultyPart { get; init; }

    /// <summary>The race that the labelled fault had at the <see cref="Helper"/>.</summary>
    public Race Race { get; init; }

    /// <summary>The same for the <see cref="Hint"/>.</summary>
    public Race HintRace { get; init; }

    /// <summary>A class whose specialist fires, but outside its range or on a device that often looks so; null for none.</summary>
    public (int Label, float Answer, string Helper)? Hint { get; init; }
}
