namespace PressService;

/// <summary>The predicted state of a press, with the version of the model that has predicted it.</summary>
internal sealed record Answer(string? State, double Confidence, string? Version);
