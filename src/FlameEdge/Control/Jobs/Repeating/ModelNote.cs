namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>What the controller reads of the message in which an agent names the model of a telemetry dataset.</summary>
/// <param name="Model">The one in use, such as <c>machines@3fa1c0de</c>.</param>
/// <param name="Trial">A newer one on trial.</param>
/// <param name="Refused">Why a model cannot be used; the text names it.</param>
internal sealed record ModelNote(string? Model, ModelNoteTrial? Trial, string? Refused);

/// <summary>A model on trial.</summary>
/// <param name="Model">Its name.</param>
/// <param name="Until">When the agent decides.</param>
internal sealed record ModelNoteTrial(string? Model, DateTimeOffset? Until);
