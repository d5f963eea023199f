namespace FlameEdge.Collaborative.Boosting;

/// <summary>A site's decision about a helper's knowledge of one class. Trust is calculated from these verdicts.</summary>
/// <param name="Target">The site that decided.</param>
/// <param name="Helper">The site that sent the knowledge.</param>
/// <param name="LabelId">Hash of the label's name.</param>
/// <param name="Content">Hash of the packet.</param>
/// <param name="Refusal">The reason why it was refused or evicted, or null if it is in use.</param>
/// <param name="Gain">Its recent gain in log-likelihood, in nats.</param>
public sealed record Verdict(string Target, string Helper, ulong LabelId, ulong Content, Refusal? Refusal, double Gain)
{
    /// <summary>True if the knowledge is in use.</summary>
    public bool IsAccepted => Refusal is null;

    /// <summary>True if it is about a relative specialist.</summary>
    internal bool IsRelative { get; init; }

    /// <summary>True if it is about help that was borrowed ahead.</summary>
    internal bool IsAhead { get; init; }
}
