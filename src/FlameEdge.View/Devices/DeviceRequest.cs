namespace FlameEdge.View.Devices;

/// <summary>An answer or a command for a device, as the page sends it.</summary>
/// <param name="Id">The id of the device's row.</param>
/// <param name="Answer">The class that the person chose.</param>
/// <param name="Question">The question that this answers; null for an answer about an alarm.</param>
/// <param name="Command">The command for the device's monitor.</param>
/// <param name="Alarm">The alarm that this answers; null for a question, and for an alarm of an agent that gives it no id.</param>
internal sealed record DeviceRequest(string? Id, string? Answer, string? Question, string? Command, string? Alarm = null) : AnswerRequest;
