namespace FlameEdge.Telemetry.Finding;

/// <summary>The values that the agent's reader found in the messages of one topic.</summary>
/// <param name="Topic">The topic.</param>
internal sealed record TopicTrial(SurveyedTopic Topic)
{
    /// <summary>The fields and states that had a value.</summary>
    public HashSet<string> Fields { get; } = new(StringComparer.Ordinal);

    /// <summary>True if a measurement had a value, and not only a state.</summary>
    public bool HasNumbers { get; set; }

    /// <summary>The readings with a value, in the order of their arrival. The time is the sensor's, in seconds.</summary>
    public List<(string Device, SurveyedMessage Message, double? Time, int Samples)> Readings { get; } = [];

    /// <summary>The devices that had a value.</summary>
    public IEnumerable<string> Devices => Readings.Select(static reading => reading.Device).Distinct(StringComparer.Ordinal);
}
