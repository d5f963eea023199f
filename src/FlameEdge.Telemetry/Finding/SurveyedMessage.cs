namespace FlameEdge.Telemetry.Finding;

/// <summary>A message that a survey has kept.</summary>
/// <param name="Payload">Its bytes.</param>
/// <param name="Number">Its position among the messages of all topics.</param>
/// <param name="Seconds">Its arrival time, in seconds since the survey's start.</param>
/// <param name="IsRetained">True for a retained message, whose age is unknown.</param>
internal readonly record struct SurveyedMessage(ReadOnlyMemory<byte> Payload, long Number, double Seconds, bool IsRetained)
{
    /// <summary>Its topic, if the survey keeps it under a name with <see cref="Signals.MeasurementLevels.Any"/>; else null.</summary>
    public string? Topic { get; init; }
}
