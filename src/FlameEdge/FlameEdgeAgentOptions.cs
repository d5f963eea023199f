namespace FlameEdge;

/// <summary>
/// Settings of an agent that runs in your program. You can also set them in the section <c>FlameEdge:Agent</c> of the host's configuration.
/// </summary>
public sealed class FlameEdgeAgentOptions
{
    /// <summary>The agent's name in the fleet. The default is the computer's name.</summary>
    public string? Name { get; set; }

    /// <summary>
    /// The folder for the agent's state. The default is <c>$STATE_DIRECTORY</c> or else the user's application data, with a subfolder for
    /// each name.
    /// </summary>
    public string? State { get; set; }

    /// <summary>The only folder that jobs may read; by default <c>data</c> in the state folder.</summary>
    public string? Data { get; set; }

    /// <summary>
    /// A configuration file of <c>flame-edge-agent</c>. The host's configuration overrides it. By default no file is read.
    /// </summary>
    public string? ConfigurationFile { get; set; }

    /// <summary>
    /// Any other key of an agent's configuration, such as <c>["limits.threads"] = "2"</c>. It also takes <c>broker.password</c> and
    /// <c>sensorBroker.password</c>.
    /// </summary>
    public IDictionary<string, string> Settings { get; } = new Dictionary<string, string>(StringComparer.Ordinal);
}
