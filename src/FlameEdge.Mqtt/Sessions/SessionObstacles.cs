namespace FlameEdge.Mqtt.Sessions;

/// <summary>Detects problems that block an agent's messages although its control connection works, so that it looks healthy.</summary>
internal sealed class SessionObstacles(MqttLink control, MqttLink bulk, ListeningChannels channels)
{
    // Longer than a reconnect after a restart of the broker takes.
    private static readonly TimeSpan s_lasting = TimeSpan.FromSeconds(15);

    /// <summary>Any obstacle, with its remedy; null if there is none.</summary>
    public string? Any => BulkAway ?? RefusalOf(static _ => true);

    /// <summary>An obstacle for models and updates; null if there is none.</summary>
    public string? OfWorkers => BulkAway ?? RefusalOf(filter => channels.All.Any(channel => channel.Needs(filter)));

    // While both connections are away, the broker shows the agent as lost, and workers with data of their own go on training.
    private string? BulkAway =>
        control.IsConnected && control.Lasted >= s_lasting && !bulk.IsConnected && bulk.Lasted >= s_lasting
            ? $"the connection for models and sensors is down ({bulk.LastFailure ?? bulk.LastLoss?.Reason}); "
                + "check the broker's log and its limit of connections"
            : null;

    private string? RefusalOf(Func<string, bool> matters) => bulk.RefusalOf(s_lasting, matters) ?? control.RefusalOf(s_lasting, matters);
}
