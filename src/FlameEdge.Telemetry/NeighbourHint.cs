namespace FlameEdge.Telemetry;

/// <summary>The prediction of a neighbour's model for a window. It helps people to find the cause, and raises no alarm.</summary>
/// <param name="Class">The class.</param>
/// <param name="Confidence">How sure the model is, from 0 to 1.</param>
/// <param name="From">The neighbour whose model made the prediction.</param>
internal sealed record NeighbourHint(string Class, double Confidence, string From)
{
    /// <summary>True if a specialist has seen the class. A lent model knows only its own machines' levels, and is often wrong.</summary>
    public bool IsRelative { get; init; }

    /// <inheritdoc cref="Resemblance.Race"/>
    public Race Race { get; init; }
}
