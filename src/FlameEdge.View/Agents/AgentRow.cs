using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;

namespace FlameEdge.View.Agents;

/// <summary>What the page receives about an agent. Its texts come from the broker and can contain anything.</summary>
/// <param name="Name">The agent's name.</param>
/// <param name="Condition">Such as <c>ready</c> or <c>lost</c>; <c>gone</c> for a row that is to be removed.</param>
internal sealed record AgentRow(string Name, string Condition)
{
    public string? Reason { get; init; }

    public bool IsDrained { get; init; }

    public string? Version { get; init; }

    public HardwareFacts? Hardware { get; init; }

    public bool IsMetered { get; init; }

    public long BytesToday { get; init; }

    public IReadOnlyList<DatasetRow> Datasets { get; init; } = [];

    /// <summary>Number of datasets that did not fit the agent's message.</summary>
    public int MoreDatasets { get; init; }

    public IReadOnlyList<WorkReport> Work { get; init; } = [];

    /// <summary>The number of all workers, including those that did not fit into the agent's message.</summary>
    public int Workers { get; init; }

    /// <summary>Problems that a person should fix.</summary>
    public IReadOnlyList<string> Alerts { get; init; } = [];

    /// <summary>The agent's log lines, newest first.</summary>
    public IReadOnlyList<LogRow> Log { get; init; } = [];

    /// <summary>The row of an agent.</summary>
    public static AgentRow Of(AgentNotices agent, bool isGone)
    {
        if (isGone || agent.Birth is not { } birth)
        {
            return new(agent.Name, "gone");
        }

        var state = agent.State;

        // An agent's messages arrive one by one, so a missing alive message does not show that it is lost.
        var isInDoubt = agent.IsInDoubt || agent.Alive is null;
        var reading = new AgentReading(birth, state, agent.Alive) { IsInDoubt = isInDoubt, IsSilent = isInDoubt && agent.IsListedAsLost };
        var current = reading.IsUp ? state : null;
        return new(agent.Name, reading.Condition)
        {
            IsDrained = agent.IsDrained,
            Reason = current?.State == AgentCondition.Sleeping ? current.Reason : null,
            Version = birth.Version,
            Hardware = birth.Hardware,
            IsMetered = birth.Limits.IsMetered is true,
            BytesToday = state?.BytesToday ?? 0,
            Datasets = DatasetRow.AllOf(birth),
            MoreDatasets = Math.Max(0, birth.DatasetCount - birth.Datasets.Count),
            Work = current?.Work ?? [],
            Workers = current?.WorkCount?.Values.Sum() ?? current?.Work.Count ?? 0,
            Alerts = [.. AlertsOf(birth, state).OfType<string>()],
            Log = [.. LinesOf(agent).OrderBy(static line => line.Time).TakeLast(AgentNotices.MaxLines).Reverse()],
        };
    }

    private static string?[] AlertsOf(AgentBirth birth, AgentState? state) =>
        [
            state?.State is AgentCondition.Alert or AgentCondition.Disconnected ? state.Reason : null,
            birth.StateFault,
            birth.LostState,
            .. from dataset in birth.Telemetry?.AsEnumerable() ?? []
            from fault in new[] { dataset.Value.Fault, dataset.Value.Blind }
            where fault is not null
            select $"{dataset.Key}: {fault}",
            .. from webhook in birth.Notify ?? [] where !webhook.IsWell select $"notify: {webhook.Text}",
            .. from key in state?.Config?.Refused ?? [] select $"the key {key.Key} is refused: {key.Why}",
            .. from key in state?.Config?.NeedsRestart ?? [] select $"the key {key} takes effect at the next start",
            .. from work in state?.Work ?? []
            where work.Phase is WorkPhase.Failed or WorkPhase.Refused
            select $"{work.Job}: {work.Reason ?? "a worker has failed"}",
        ];

    private static LogRow[] LinesOf(AgentNotices agent) =>
        [
            .. agent.Birth?.Log?.Select(static line => new LogRow(line.Time, line.Text, IsProblem: true)) ?? [],
            .. agent.State?.LastLoss is { } loss
                ? [new(loss.Time, $"lost the broker: {loss.Reason}", IsProblem: true)]
                : Array.Empty<LogRow>(),
            .. agent.Events,
        ];
}
