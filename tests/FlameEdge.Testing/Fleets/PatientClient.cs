namespace FlameEdge.Testing;

/// <summary>A client whose requests outlast a busy or stalled machine.</summary>
internal static class PatientClient
{
    public static FlameEdgeClient At(string broker) =>
        new(new FlameEdgeClientOptions { Mqtt = { Broker = new(broker) }, Timeout = Eventually.Limit });
}
