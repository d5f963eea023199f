namespace FlameEdge.Mqtt.Sessions;

/// <summary>Detects problems that block an agent's messages while its control connection works and the agent looks healthy.</summary>
internal sealed class SessionObstacles(MqttLink control, MqttLink bulk, ListeningChannels channels)
{
    // A problem counts only after this time, which is longer than a reconnect after a broker's restart takes.
    private static readonly TimeSpan s_lasting = TimeSpan.FromSeconds(15);

    /// <summary>Any obstacle, with its remedy; null if there is none.</summary>
    public string? Any => BulkAway ?? RefusalOf(static _ => true);

    /// <summary>An obstacle for models and updates; null if there is none.</summary>
    public string? OfWorkers => BulkAway ?? RefusalOf(filter => channels.All.Any(channel => channel.Needs(filter)));

    /// <summary>True if the control connection has worked for so long that the agent's other connections must work too.</summary>
    public bool IsSettled => control.IsConnected && control.Lasted >= s_lasting;

    // Two lost connections are not an obstacle. The broker then shows the agent as lost, and workers with their own data keep training.
    private string? BulkAway =>
        IsSettled && !bulk.IsConnected && bulk.Lasted >= s_lasting
            ? $"the connection for models is down ({bulk.LastFailure ?? bulk.LastLoss?.Reason}); "
                + "check the broker's log and its limit of connections"
            : null;

    private string? RefusalOf(Func<string, bool> matters) => bulk.RefusalOf(s_lasting, matters) ?? control.RefusalOf(s_lasting, matters);
}
