namespace FlameEdge.View.Devices;

/// <summary>What people want of a device.</summary>
/// <param name="Id">Its row.</param>
/// <param name="Answer">What it showed.</param>
/// <param name="Question">The question that this answers; null for an answer about an alarm.</param>
/// <param name="Command">What its monitor shall do.</param>
/// <param name="Alarm">The alarm that this answers; null for a question, and for an alarm of an agent that gives it no id.</param>
internal sealed record DeviceRequest(string? Id, string? Answer, string? Question, string? Command, string? Alarm = null) : AnswerRequest;
