using FlameEdge.Agent;
using FlameEdge.Agent.Configuration;
using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Operating;

/// <summary>The line of <c>doctor</c> about the sensors' broker at this site. Agents report theirs to the fleet by an alert.</summary>
internal static class SensorBrokerFindings
{
    private const string What = "sensors' broker";

    /// <summary>Logs in at the given broker, or else at that of <c>watch</c> in this folder. No line if there is neither.</summary>
    public static async Task<IReadOnlyList<Finding>> ReadAsync(MqttOptions? given, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var file = WatchFolder.Here.AgentFile;
        var settings = File.Exists(file) ? new ConfigSources { File = file, Environment = [] }.Read() : null;
        if (given is null && settings?.Problems.FirstOrDefault(IsOfSensorBroker) is { } problem)
        {
            return [new(false, What, problem.Message, ExitCode.BadJob)];
        }

        if ((given ?? settings?.Settings.SensorBroker) is not { } options)
        {
            return [];
        }

        try
        {
            options.StartTimeout = timeout;
            var name = settings?.Settings.Name ?? "doctor";
            await using var listener = await TopicListener.ConnectAsync(options, name, TimeProvider.System, cancellationToken);
            return [new(true, What, $"reached at {options.Brokers}")];
        }
        catch (ChannelException error)
        {
            return [new(false, What, error.Message, ExitCode.BrokerUnreachable)];
        }
    }

    private static bool IsOfSensorBroker(ConfigProblem problem) => problem.Key.StartsWith(SensorBrokerKeys.Name, StringComparison.Ordinal);
}
