namespace FlameEdge.View.Devices;

/// <summary>An answer or a command for a device, as the page sends it.</summary>
/// <param name="Id">The id of the device's row.</param>
/// <param name="Answer">The class that the person chose.</param>
/// <param name="Question">The question that this answers; null for an answer about an alarm.</param>
/// <param name="Command">The command for the device's monitor.</param>
/// <param name="Alarm">The id of the alarm that this answers. Null for a question, or if the agent gives its alarms no id.</param>
internal sealed record DeviceRequest(string? Id, string? Answer, string? Question, string? Command, string? Alarm = null) : AnswerRequest;
