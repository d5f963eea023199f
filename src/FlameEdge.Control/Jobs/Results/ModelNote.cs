namespace FlameEdge.Control.Jobs.Results;

/// <summary>The fields that the controller reads from an agent's report on the model of a telemetry dataset.</summary>
/// <param name="Model">The model in use, such as <c>machines@3fa1c0de</c>.</param>
/// <param name="Trial">A newer model on trial.</param>
/// <param name="Refused">Why a model cannot be used. The text names the model.</param>
internal sealed record ModelNote(string? Model, ModelNoteTrial? Trial, string? Refused);

/// <summary>A model on trial.</summary>
/// <param name="Model">Its name.</param>
/// <param name="Until">When the agent decides.</param>
internal sealed record ModelNoteTrial(string? Model, DateTimeOffset? Until);
