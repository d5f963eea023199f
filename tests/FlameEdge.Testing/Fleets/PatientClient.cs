namespace FlameEdge.Testing;

/// <summary>A client whose requests outlast a busy or stalled machine.</summary>
internal static class PatientClient
{
    public static FlameEdgeClient At(string broker, string? name = null) =>
        new(
            new FlameEdgeClientOptions
            {
                Mqtt = { Broker = new(broker) },
                Name = name,
                Timeout = Eventually.Limit,
            }
        );
}
