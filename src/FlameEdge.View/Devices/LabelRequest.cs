namespace FlameEdge.View.Devices;

/// <summary>A label for a period that a person has marked on the page.</summary>
/// <param name="Id">The id of the device's row.</param>
/// <param name="From">The start of the period.</param>
/// <param name="To">The end of the period.</param>
/// <param name="Label">The class of the period.</param>
internal sealed record LabelRequest(string? Id, DateTimeOffset? From, DateTimeOffset? To, string? Label) : AnswerRequest;
