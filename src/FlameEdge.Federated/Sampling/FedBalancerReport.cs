using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Sampling;

/// <summary>A client's report on the losses of its samples after a round.</summary>
/// <param name="Low">The lowest loss. It includes noise if the client adds some.</param>
/// <param name="High">The 80th percentile of the losses.</param>
/// <param name="SelectedSum">The sum of the losses of the samples that the client trained on.</param>
/// <param name="SelectedCount">The number of samples that the client trained on, at least 1.</param>
internal sealed record FedBalancerReport(double Low, double High, double SelectedSum, int SelectedCount)
{
    /// <summary>True if all numbers are finite and at least one sample was selected.</summary>
    [JsonIgnore]
    public bool IsSound => double.IsFinite(Low) && double.IsFinite(High) && double.IsFinite(SelectedSum) && SelectedCount > 0;
}
