using System.CommandLine;
using System.CommandLine.Parsing;
using System.Net;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Direct;

namespace FlameEdge.Agent.Verbs;

/// <summary>The options of <c>run</c> for direct connections. They correspond to an agent's keys <c>peer.*</c>.</summary>
internal sealed class PeerArguments
{
    private readonly Option<IPAddress?> _listen = new("--peer-listen")
    {
        Description =
            "address on which workers accept connections, for channels with the backend tcp; by default the one towards the broker",
        HelpName = "ADDRESS",
        CustomParser = ReadAddress,
    };

    private readonly Option<string?> _announce = new("--peer-announce")
    {
        Description = "host, or host:port, at which other machines reach this one; by default the address of --peer-listen",
        HelpName = "HOST",
        CustomParser = ReadHost,
    };

    private readonly Option<(int First, int Last)> _ports = new("--peer-ports")
    {
        Description = "port, or range such as 47000-47009, for these connections; each worker needs one; by default any free port",
        HelpName = "PORTS",
        CustomParser = ReadPorts,
    };

    /// <summary>Adds the options to the verb.</summary>
    public PeerArguments(Command verb)
    {
        verb.Add(_listen);
        verb.Add(_announce);
        verb.Add(_ports);
    }

    /// <summary>Writes the given options into <paramref name="options"/>, and returns these.</summary>
    public MqttOptions AddTo(MqttOptions options, ParseResult parsed)
    {
        options.Direct.Listen = parsed.GetValue(_listen);
        options.Direct.Announce = parsed.GetValue(_announce);
        (options.Direct.FirstPort, options.Direct.LastPort) = parsed.GetValue(_ports);
        return options;
    }

    private static IPAddress? ReadAddress(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        if (!IPAddress.TryParse(text, out var address))
        {
            argument.AddError($"--peer-listen '{text}' is not an address: write one of this machine's, or 0.0.0.0 for all");
        }

        return address;
    }

    private static string ReadHost(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        if (Uri.CheckHostName(text) == UriHostNameType.Unknown && !IsHostWithPort(text))
        {
            argument.AddError($"--peer-announce '{text}' is not a host: write a name or an address, with :port if the port is forwarded");
        }

        return text;
    }

    private static bool IsHostWithPort(string text) =>
        text.Split(':') is [var host, var port] && Uri.CheckHostName(host) != UriHostNameType.Unknown && ushort.TryParse(port, out _);

    private static (int First, int Last) ReadPorts(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        var ports = PortRange.Read(text);
        if (ports is null)
        {
            argument.AddError($"--peer-ports '{text}' is not a port: write {PortRange.Form}");
        }

        return ports.GetValueOrDefault();
    }
}
