namespace FlameEdge.Onnx.Predicting;

/// <summary>The job and the run that a model comes from.</summary>
/// <param name="Job">The name of the job that learned the model.</param>
/// <param name="Round">The last round that counted for the model.</param>
/// <param name="Model">The SHA-256 of the model's values, in lower-case hexadecimal. <c>result.json</c> has the same hash.</param>
public sealed record ModelOrigin(string Job, int Round, string Model)
{
    /// <summary>For an autoencoder: the error that 99 % of the run's scored rows did not exceed. Null if no rows were scored.</summary>
    public double? Limit { get; init; }

    /// <summary>The classes that a Canoe site has borrowed ahead, and has not tested on rows of its own. Null if there are none.</summary>
    public IReadOnlyList<string>? NotTested { get; init; }
}
