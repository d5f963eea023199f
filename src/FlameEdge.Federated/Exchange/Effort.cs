using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Exchange;

/// <summary>The time and traffic of a worker in one round.</summary>
/// <param name="Seconds">Time from sending the model until the whole update arrived.</param>
/// <param name="Bytes">Encoded size of model and update together.</param>
/// <param name="Trained">The seconds that the worker reports as training; 0 if no feature uses them.</param>
internal sealed record Effort(double Seconds, long Bytes, double Trained = 0)
{
    /// <summary>The seconds that were not spent on training.</summary>
    [JsonIgnore]
    public double OnTheWay => Seconds - Math.Clamp(Trained, 0, Seconds);
}
