using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>A feature that a job uses, with the traits that it needs and breaks.</summary>
/// <param name="Name">Its name in messages: <c>robust: median</c>.</param>
/// <param name="At">Its node in the job file.</param>
/// <param name="Needs">The traits that it needs.</param>
/// <param name="Breaks">The traits that it breaks.</param>
/// <param name="On">The channels that it affects; null for the whole job.</param>
internal sealed record FeatureTraits(string Name, SpecNode At, Traits Needs, Traits Breaks, IReadOnlyList<ChannelDraft>? On = null)
{
    /// <summary>A replacement that the message of a conflict suggests; null for none.</summary>
    public string? Alternative { get; init; }
}
