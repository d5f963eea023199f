using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The inputs of a proposal, other than the messages.</summary>
/// <param name="Filters">The topic filters that the user has named.</param>
/// <param name="Seconds">The time since the survey's start.</param>
internal sealed record SurveyContext(IReadOnlyList<string> Filters, double Seconds)
{
    /// <summary>The sensor profiles.</summary>
    public IReadOnlyList<KnownSender> Profiles { get; init; } = [];

    /// <summary>What the senders declare.</summary>
    public Descriptions Descriptions { get; init; } = Descriptions.None;

    /// <summary>The datasets that the agent has already.</summary>
    public IReadOnlyList<TelemetrySettings> Existing { get; init; } = [];

    /// <summary>The names of all items in the agent's list <c>telemetry</c>, also of those that it refuses.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>The devices and datasets that other agents watch.</summary>
    public OtherAgents Others { get; init; } = new(string.Empty);
}
