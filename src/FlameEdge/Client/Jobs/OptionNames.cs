namespace FlameEdge.Client.Jobs;

/// <summary>The names of settings as the caller knows them, for use in error messages.</summary>
/// <param name="Controller">The setting for the controller's name.</param>
/// <param name="Prefix">The setting for the first level of topics.</param>
/// <param name="Timeout">The setting for the time that the controller has to answer.</param>
internal sealed record OptionNames(string Controller, string Prefix, string Timeout)
{
    /// <summary>Options of the command line.</summary>
    public static OptionNames Tool { get; } = new("--controller", "--prefix", "--timeout");

    /// <summary>Properties of the client's options.</summary>
    public static OptionNames Client { get; } = new("FlameEdgeClientOptions.Controller", "Mqtt.Prefix", "FlameEdgeClientOptions.Timeout");
}
