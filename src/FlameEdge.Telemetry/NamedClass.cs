namespace FlameEdge.Telemetry;

/// <summary>A model's prediction for a window.</summary>
/// <param name="Class">The class.</param>
/// <param name="Confidence">How sure the model is, from 0 to 1.</param>
/// <param name="From">The neighbour whose model made the prediction; null for the site's own.</param>
/// <param name="IsGuess">True until a label confirms that this neighbour is right here.</param>
internal readonly record struct NamedClass(string Class, double Confidence, string? From = null, bool IsGuess = false)
{
    /// <summary>A class that is new here, and that a neighbour's model sees in the window; null for none.</summary>
    public NeighbourHint? Hint { get; init; }

    /// <summary>Set while the class is known from a neighbour only, and no label here has confirmed it.</summary>
    public Resemblance? Resemblance { get; init; }

    /// <summary>True if specialists have compared the window with the usual ones of its device.</summary>
    public bool IsRelative { get; init; }

    /// <summary>Wraps a prediction of the site's own model.</summary>
    public static implicit operator NamedClass((string Class, double Confidence) named) => new(named.Class, named.Confidence);
}
