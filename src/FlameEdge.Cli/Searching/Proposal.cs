using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Cli.Searching;

/// <summary>The datasets that a search has found and that the agent does not read yet.</summary>
/// <param name="Topics">The number of topics with messages, without FlameEdge's own.</param>
/// <param name="Datasets">The new datasets.</param>
/// <param name="LeftOut">Topics, devices and fields that are in no dataset, with the reason.</param>
/// <param name="Notes">Sentences that the user should read, such as about a limit that was reached.</param>
internal sealed record Proposal(
    int Topics,
    IReadOnlyList<ProposedDataset> Datasets,
    IReadOnlyList<(string What, string Why)> LeftOut,
    IReadOnlyList<string> Notes
)
{
    /// <summary>What the senders declare about the datasets that the agent has already.</summary>
    public IEnumerable<(string Dataset, DescribedKeys Keys)> Described { get; init; } = [];

    /// <summary>The notes about values that are not read, or perhaps misread.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];
}
