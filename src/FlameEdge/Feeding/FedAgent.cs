using FlameEdge.Agent.Configuration;

namespace FlameEdge.Feeding;

/// <summary>A running agent that takes a program's readings.</summary>
/// <param name="Configuration">Its local configuration at the start.</param>
/// <param name="ChangeAsync">Applies another local configuration. It never completes if the agent ends first.</param>
/// <param name="Stopping">Cancelled when the agent stops.</param>
internal sealed record FedAgent(
    ProgramIntake Intake,
    AgentConfiguration Configuration,
    Func<AgentConfiguration, Task> ChangeAsync,
    CancellationToken Stopping
);
