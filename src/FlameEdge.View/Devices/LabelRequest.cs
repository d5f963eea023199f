namespace FlameEdge.View.Devices;

/// <summary>What a device showed in a time that people have marked.</summary>
/// <param name="Id">Its row.</param>
/// <param name="From">Begin of the time.</param>
/// <param name="To">End of the time.</param>
/// <param name="Label">What it showed.</param>
internal sealed record LabelRequest(string? Id, DateTimeOffset? From, DateTimeOffset? To, string? Label) : AnswerRequest;
