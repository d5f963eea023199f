using System.CommandLine;
using System.Globalization;
using System.Net;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Metrics;

/// <summary>The options of <c>controller</c> for monitoring systems.</summary>
internal sealed class MetricsArguments
{
    private const int MaxPort = 65535;
    private readonly Option<int?> _port = new("--metrics-port")
    {
        Description = "port on this machine for /metrics, /health/live and /health/ready; without it, there is none",
        HelpName = "N",
    };
    private readonly Option<int> _agents = new("--metrics-agents")
    {
        Description = "maximum number of agents with their own metrics; totals count all agents",
        HelpName = "N",
        DefaultValueFactory = static _ => 1000,
    };

    public MetricsArguments(Command verb)
    {
        _port.Validators.Add(static result => RequireBetween(result, 1, MaxPort));
        _agents.Validators.Add(static result => RequireBetween(result, 0, 100_000));
        verb.Add(_port);
        verb.Add(_agents);
    }

    /// <summary>Reads the settings from the command line.</summary>
    public MetricsSettings Read(ParseResult parsed) => new(parsed.GetValue(_port), parsed.GetValue(_agents));

    private static void RequireBetween(System.CommandLine.Parsing.OptionResult result, int least, int most)
    {
        if (
            result.Tokens is [var token]
            && !(
                int.TryParse(token.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                && number >= least
                && number <= most
            )
        )
        {
            result.AddError($"{result.Option.Name} '{token.Value}' is not possible: write a whole number from {least} to {most}");
        }
    }
}

/// <summary>The settings of the metrics that a controller serves to monitoring systems.</summary>
/// <param name="Port">The port; null for none.</param>
/// <param name="Agents">The maximum number of agents with their own series.</param>
internal sealed record MetricsSettings(int? Port, int Agents)
{
    /// <summary>
    /// Serves metrics until disposed; null if no port is set. Call this before anything connects, so that everything is measured.
    /// </summary>
    /// <exception cref="ChannelException">The port is taken.</exception>
    public MetricsServer? Serve()
    {
        try
        {
            return Port is { } port ? new(port) : null;
        }
        catch (HttpListenerException exception)
        {
            throw new ChannelException(
                $"port {Port} for --metrics-port cannot be used: {exception.Message.TrimEnd('.')}; stop the program that has it, or choose another port",
                exception
            )
            {
                Fault = ChannelFault.PortInUse,
            };
        }
    }
}
