namespace FlameEdge.Live;

/// <summary>A monitor's vote at the end of a trial. The monitor stores it, and publishes it again after each start.</summary>
/// <param name="Model">Name and version of the model that was tried.</param>
/// <param name="Accepts"><c>true</c> if the model has passed.</param>
/// <param name="Windows">Number of windows on which it was compared with the former model.</param>
internal sealed record LiveVerdict(string Model, bool Accepts, int Windows)
{
    /// <summary>Why the model has failed, or why it needed no comparison. Only while the controller offers the model.</summary>
    public string? Why { get; init; }
}
